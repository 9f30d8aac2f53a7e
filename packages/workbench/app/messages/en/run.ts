/** Descriptions of a run's events in English, for screen readers and for manual actions. */
import { formatManualAction } from '../../../run/format-action.ts';
import type { RunUpdate } from '../../../run/index.ts';
import type { Upcoming } from '../../pages/playground/worker/messages.ts';

export const run = {
  byHand: formatManualAction,
  update(update: RunUpdate): string {
    switch (update.kind) {
      case 'threw':
        return `The code of ${update.node} threw an error, and the node is down.`;
      case 'crashed':
        return `${update.node} has crashed.`;
      case 'started':
        return `${update.node} has started again.`;
      case 'leads-no-longer':
        return update.cause
          ? `${update.node} steps down, because ${update.cause.from} has the higher term ${update.cause.term}.`
          : `${update.node} steps down.`;
      case 'commits': {
        const { node, index, entry, majority } = update;
        const reason = majority
          ? `, because it knows that a majority (at least ${majority.count} of ${majority.size}) stores it`
          : '';
        return `${node} commits entry ${index} (${entry})${reason}.`;
      }
      default:
        return update satisfies never;
    }
  },
  upcoming(next: Upcoming): string {
    switch (next.kind) {
      case 'message':
        return `${next.to} receives ${next.message} from ${next.from}`;
      case 'timer':
        return `the ${next.timer} timer of ${next.node} fires`;
      case 'boot':
        return 'the nodes boot';
      case 'load':
        return 'the code is loaded';
      case 'nothing':
        return '';
      default:
        return next satisfies never;
    }
  },
  neverReturned: 'The code of a node did not return, so the run was stopped.',
  stoppedBy: (broken: string) => `The run was stopped. ${broken}`,
  saved: (ms: number) => `Your code was saved. The same run was repeated with it in ${ms} ms.`,
};
