/** The names of a Compose project's nodes, volumes and files. */

/** Returns the names of the nodes: `node1`, `node2` and so on. */
export const nodeNames = (count: number): string[] => Array.from({ length: count }, (_, i) => `node${i + 1}`);

/** Returns the name of a node's volume. */
export const volumeOf = (id: string): string => `${id}-data`;

/** The names that Docker Compose looks for without `-f`. It reads the first one that exists. */
export const composeNames = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];

/** The file beside a stack file that contains the cluster's key. Swarm reads it as a secret, and Git ignores it. */
export const keyName = 'cluster.key.env';
