/** Replaces the cluster page, because a browser cannot start processes. Explains how to run the files outside the browser. */
import type { FunctionComponent } from 'preact';
import { language } from '../../app/messages/words.ts';
import { InlineCode } from '../../app/pages/parts/inline-code.tsx';
import { useJson } from '../../app/pages/use-json.ts';
import { route } from '../../app/router.ts';
import type { StageCard } from '../../server/http-types.ts';
import { loadData } from '../data.ts';
import { texts } from '../texts.ts';
import { downloadAll } from '../work/transfer.ts';
import '../../app/pages/book/book.css';

export const Cluster: FunctionComponent = () => {
  const ending = useJson<string>(`/api/ending/${language.value}`);
  // The zip does not record skips. Without `catch-up`, a real cluster would run a file that the student has given up.
  const skipped = useJson<StageCard[]>('/api/stages')?.filter(({ caughtUp }) => caughtUp) ?? [];
  const w = texts.value;
  // The ending of a later stage links to `#/cluster/STAGE`.
  const isLater = route.value.rest.length > 0;
  return (
    <article class="prose pad">
      <h1>{isLater ? w.onComputer : w.realCluster}</h1>
      <p>{isLater ? w.lastStep : w.sameFiles}</p>
      <p>
        <button type="button" class="primary" onClick={async () => downloadAll(await loadData('stages'))}>
          {w.download}
        </button>
      </p>
      <p>
        <InlineCode text={w.unpack} />
      </p>
      <pre>{['npm start', ...skipped.map(({ stage }) => `npx weekend catch-up ${stage}`)].join('\n')}</pre>
      {/* This HTML is safe: the build creates it from Markdown and escapes all HTML in it. */}
      {!isLater && <div dangerouslySetInnerHTML={{ __html: ending ?? '' }} />}
    </article>
  );
};
