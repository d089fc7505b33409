/** Writes the metrics in Prometheus's text format. */
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { MonitoringFacts } from '@proxpanel/cluster/status/read-monitoring';
import type { Operation } from '@proxpanel/contracts/cluster/operations';
import { Counter, Gauge, Histogram, Registry } from '@prometheus-io/client';
import { metricTable } from './metric-table.ts';

const PREFIX = 'proxpanel_';

export interface Exporter {
  readonly contentType: string;
  /** Call it when the request arrives. Express sets `route` later. */
  observe(request: IncomingMessage & { route?: { path: string } }, response: ServerResponse): void;
  render(facts: MonitoringFacts): Promise<string>;
}

/** @param startedMs when the panel started (wall clock). Earlier promotions are not counted. */
export function createExporter(startedMs: number): Exporter {
  const http = new Registry();
  const requests = new Counter({
    name: `${PREFIX}http_requests_total`,
    help: 'Answered requests',
    labelNames: ['method', 'route', 'status'],
    registers: [http],
  });
  const durations = new Histogram({
    name: `${PREFIX}http_request_duration_seconds`,
    help: 'Time to answer a request',
    registers: [http],
  });
  // Old operation files are deleted, but a counter must not fall.
  const promotions = new Map<string, Operation>();
  return {
    contentType: http.contentType,
    observe(request, response) {
      const stopTimer = durations.startTimer();
      response.once('finish', () => {
        stopTimer();
        // Only the endpoint table gives labels, so callers cannot create series without limit.
        const { route, method } = request;
        const labels =
          route === undefined ? { method: 'other', route: 'other' } : { method: String(method), route: route.path };
        requests.inc({ ...labels, status: response.statusCode });
      });
    },
    render(facts) {
      for (const each of facts.promotions) {
        if (Date.parse(each.finished_at ?? each.started_at) >= startedMs) promotions.set(each.id, each);
      }
      return Registry.merge([snapshotOf({ ...facts, promotions: [...promotions.values()] }), http]).metrics();
    },
  };
}

function snapshotOf(facts: MonitoringFacts): Registry {
  const registry = new Registry();
  for (const [name, { help, labels: labelNames = [], read }] of Object.entries(metricTable)) {
    const options = { name: PREFIX + name, help, labelNames, registers: [registry] };
    const metric = name.endsWith('_total') ? new Counter(options) : new Gauge(options);
    // The library starts a metric without labels at 0.
    metric.remove({});
    for (const [value, ...labels] of read(facts)) {
      if (value != null) metric.labels(...labels.map(String)).inc(Number(value));
    }
  }
  return registry;
}
