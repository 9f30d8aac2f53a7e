/** Follows the Compose cluster of the current folder for the Cluster page. */
import { findComposeCluster } from '@weekend/cluster/open-cluster';
import type { ComposeCluster } from '@weekend/cluster/running-cluster';
import { t } from '@weekend/messages/t';

export class ComposeAttachment {
  /** One group for each node that was cut off at the last `find`, also by a command in a terminal. */
  groups: string[][] = [];
  #cluster: ComposeCluster | undefined;
  #pending: Promise<ComposeCluster | undefined> | undefined;

  /** Returns the same object until Compose replaces a container. Calls that overlap share their requests to Docker. */
  find(): Promise<ComposeCluster | undefined> {
    this.#pending ??= this.#refresh().finally(() => {
      this.#pending = undefined;
    });
    return this.#pending;
  }

  async #refresh(): Promise<ComposeCluster | undefined> {
    // The request fails if the user has quit Docker.
    let state = await this.#cluster?.inspect().catch(() => undefined);
    if (!state || state.isReplaced) {
      this.#cluster = await findStartedCluster();
      state = await this.#cluster?.inspect();
    }
    this.groups = state?.cutOff.map((id) => [id]) ?? [];
    return this.#cluster;
  }
}

/** Ignores the stopped containers of an earlier demo, so that the page offers to start a cluster. */
async function findStartedCluster(): Promise<ComposeCluster | undefined> {
  const found = await findComposeCluster(t('do-look-at-cluster'));
  return found && Object.values(await found.lives()).some((life) => life !== 'stopped') ? found : undefined;
}
