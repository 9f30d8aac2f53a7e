/** Formats a status for Prometheus (text format 0.0.4). */
import { type Status, scalarFields } from '../status.ts';

type Sample = [labels: Record<string, string>, value: number];

export function metricsText({ uptimeMs, state, peers, counters }: Status): string {
  const { refused, ...counts } = counters;
  return [
    formatMetric('uptime_seconds', 'gauge', 'How long the node has been up.', [[{}, uptimeMs / 1000]]),
    ...Object.entries(counts).map(([name, count]) =>
      formatMetric(`${snakeCase(name)}_total`, 'counter', `Since boot: ${snakeCase(name).replaceAll('_', ' ')}.`, [
        [{}, count],
      ]),
    ),
    formatMetric(
      'refused_total',
      'counter',
      'Connections refused or broken off since boot, by reason.',
      Object.entries(refused).map(([reason, count]) => [{ reason }, count]),
    ),
    formatMetric(
      'peer_connected',
      'gauge',
      '1 for each peer that this node can send to.',
      Object.entries(peers).map(([peer, { connected }]) => [{ peer }, Number(connected)]),
    ),
    formatMetric(
      'peer_lag_entries',
      'gauge',
      'Committed entries that a lagging peer has not confirmed.',
      lagSamples(state),
    ),
    formatMetric(
      'state',
      'gauge',
      'What the protocol shows of its state: numbers as they are, words as labels.',
      stateSamples(state),
    ),
  ].join('');
}

function lagSamples({ lagging = '', commitIndex }: Status['state']): Sample[] {
  const pairs = [...String(lagging).matchAll(/([^,]+)=(\d+)/g)];
  return pairs.map(([, peer = '', confirmed]) => [{ peer }, Number(commitIndex) - Number(confirmed)]);
}

function stateSamples(state: Status['state']): Sample[] {
  return Object.entries(scalarFields(state)).map(([field, value]) =>
    typeof value === 'number' ? [{ field }, value] : [{ field, value: String(value) }, 1],
  );
}

function formatMetric(name: string, type: 'counter' | 'gauge', help: string, samples: Sample[]): string {
  const lines = samples.map(([labels, value]) => `weekend_${name}${labelsText(labels)} ${value}\n`);
  return `# HELP weekend_${name} ${help}\n# TYPE weekend_${name} ${type}\n${lines.join('')}`;
}

function labelsText(labels: Record<string, string>): string {
  const pairs = Object.entries(labels).map(([name, value]) => `${name}="${escapeValue(value)}"`);
  return pairs.length > 0 ? `{${pairs.join(',')}}` : '';
}

const escapeValue = (value: string) => value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');

const snakeCase = (name: string) => name.replace(/[A-Z]/g, (character) => `_${character.toLowerCase()}`);
