/** The student's files, with the lines that the selected event has executed. */
import type { FunctionComponent } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { SourceFiles } from '../../../server/http-types.ts';
import { words } from '../../messages/words.ts';
import { Scroller } from '../../scroller.tsx';
import { code } from './grades.ts';
import { useJson } from './use-json.ts';

interface SourceProps {
  stage: string;
  executed: readonly { file: string; line: number }[];
  /** The name of the function to write next. Its call of `notWritten` is marked. */
  missing: string | undefined;
}

export const Source: FunctionComponent<SourceProps> = ({ stage, executed, missing }) => {
  const files = useJson<SourceFiles>(`/api/source/${stage}`, code.value);
  const pane = useRef<HTMLElement>(null);
  useEffect(() => {
    const first = pane.current?.querySelector<HTMLElement>('.ran, .to-write');
    if (first) pane.current?.scrollTo({ top: first.offsetTop - 160 });
  }, [files, missing, words.value, JSON.stringify(executed)]);
  const w = words.value.grade;
  return (
    <Scroller place={pane} class="card pane source" label={w.yourFile}>
      {Object.entries(files ?? {}).map(([path, text]) => {
        const ran = new Set(executed.filter(({ file }) => `/${path}`.endsWith(`/${file}`)).map(({ line }) => line));
        return (
          <div key={path}>
            <header>
              <h2 class="mono">{path}</h2>
              <p class="quiet">{ran.size > 0 ? w.linesRan : w.gradedOnSave}</p>
            </header>
            <ol>
              {text.split(/\r?\n/).map((line, i) => (
                <li
                  key={i}
                  class={ran.has(i + 1) ? 'ran' : missing && line.includes(`'${missing} – `) ? 'to-write' : undefined}
                  style={{ '--indent': line.search(/\S|$/) }}
                >
                  <code class={/^\s*(\/\/|\/?\*)/.test(line) ? 'comment' : undefined}>{line.trimStart()}</code>
                </li>
              ))}
            </ol>
          </div>
        );
      })}
    </Scroller>
  );
};
