/**
 * Lists the endpoints that this process serves. The list is used for the reply 405 (wrong method) and for the OpenAPI page.
 */
import { endpoints, type EndpointName } from '@proxpanel/contracts/api/endpoints';

export interface EndpointRegistry {
  add(name: EndpointName): void;
  names(): EndpointName[];
  /** Returns the methods of a path, for the header Allow; empty when the path is unknown. */
  allowedMethods(path: string): string[];
}

export function createEndpointRegistry(): EndpointRegistry {
  const served = new Map<EndpointName, RegExp>();
  return {
    add(name) {
      if (served.has(name)) throw new Error(`The endpoint ${name} is registered twice.`);
      served.set(name, patternOf(endpoints[name].path));
    },
    names: () => [...served.keys()],
    allowedMethods(path) {
      const methods = new Set<string>();
      for (const [name, pattern] of served) {
        if (!pattern.test(path)) continue;
        methods.add(endpoints[name].method);
        if (endpoints[name].method === 'GET') methods.add('HEAD');
      }
      if (methods.size > 0) methods.add('OPTIONS');
      return [...methods];
    },
  };
}

/** Returns a pattern for a path with `:names` in it. `rest` is a pattern for what may follow the path. */
export function patternOf(path: string, rest = '', flags = ''): RegExp {
  const parts = path.split('/').map((part) => (part.startsWith(':') ? '[^/]+' : part.replaceAll('.', '\\.')));
  return new RegExp(`^${parts.join('/')}${rest}$`, flags);
}
