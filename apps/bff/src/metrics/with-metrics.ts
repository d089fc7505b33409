/** GET /metrics (docs/monitoring.md). The first scrape loads the exporter, so a panel without Prometheus pays nothing. */
import type { RequestListener } from 'node:http';
import type { StatusContext } from '@proxpanel/cluster/status/context';
import { readMonitoring } from '@proxpanel/cluster/status/read-monitoring';
import type { Register } from '../http/endpoints/call.ts';
import { RawReply } from '../http/endpoints/raw-reply.ts';
import type { Exporter } from './exporter.ts';

/** Registers the route, and returns `app` with its requests measured. */
export function withMetrics(app: RequestListener, register: Register, cluster: StatusContext): RequestListener {
  const startedMs = cluster.clock.nowMs();
  let exporter: Exporter | undefined;
  register('prometheusMetrics', async () => {
    const { createExporter } = await import('./exporter.ts');
    exporter ??= createExporter(startedMs);
    const body = await exporter.render(await readMonitoring(cluster));
    return new RawReply({ body, contentType: exporter.contentType, headers: { 'Cache-Control': 'no-store' } });
  });
  return (request, response) => {
    exporter?.observe(request, response);
    app(request, response);
  };
}
