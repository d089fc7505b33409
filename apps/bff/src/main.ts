/** Entry point of the panel: first the settings that must be made before the program is loaded, then the program. */
import './small-memory.ts';
import './thread-pool.ts';
import './compile-cache.ts';
import './interpreted-schemas.ts';
import './context/name-lookup.ts';

await import('./main-serve.ts');
