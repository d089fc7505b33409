/** An argument that is `on` or `off`, and also takes the other words of a switch (docs/api.md#values). */
import { Argument, InvalidArgumentError } from 'commander';
import { parseSwitch } from '@proxpanel/contracts/values/switch';

export function switchArgument(name: string, description: string): Argument {
  // The help shows the choices; the parser replaces their check.
  return new Argument(name, description).choices(['on', 'off']).argParser((text) => {
    const isOn = parseSwitch(text);
    if (isOn === null) throw new InvalidArgumentError('Allowed choices are on, off.');
    return isOn ? 'on' : 'off';
  });
}
