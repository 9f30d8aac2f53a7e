/** The picture of a cluster at one moment: the ring beside the logs, or above them if the space is narrow. */
import type { FunctionComponent } from 'preact';
import { LegendLine } from './legend.tsx';
import { LogTable, type LogTableProps } from './log-table.tsx';
import { Ring, type RingProps } from './ring.tsx';
import './cluster-picture.css';

type ClusterPictureProps = RingProps & LogTableProps & { columns: readonly number[] };

export const ClusterPicture: FunctionComponent<ClusterPictureProps> = (props) => (
  <div class="cluster-picture">
    <div>
      <Ring {...props} />
      <div class="cluster-logs">
        <LogTable {...props} />
        <LegendLine hasLog={props.columns.length > 0} />
      </div>
    </div>
  </div>
);
