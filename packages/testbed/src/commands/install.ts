/** bootstrap.sh calls this with groups of setup/requirements.ts, before a command that needs them. */
import { installOrExit } from '../setup/install-missing.ts';
import type { RequirementGroup } from '../setup/requirements.ts';

await installOrExit(process.argv.slice(2) as RequirementGroup[]);
