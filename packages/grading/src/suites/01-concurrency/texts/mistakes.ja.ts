/** The mistakes of stage 01 in Japanese: calls, tasks, loops, futures and locks. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import type { mistakes as en, FirstError } from './mistakes.en.ts';

function firstError({ source, error }: FirstError): string {
  if (source === 'reject') return `テストがフューチャーをエラー ${error} で reject しました。`;
  return `${typeof source === 'number' ? `タスク ${source}` : `\`${source}\``} がエラー ${error} で失敗しました。`;
}

const anyError = (error: string): string =>
  error.startsWith('"') ? '' : `${error} を含め、どんな値でもエラーになります。`;
const errorRule = '最初のエラーは、そのまま呼び出し元に届く';
const nextTaskHint = '次のタスクを開始するのは、コードのどの行ですか。その行は、タスクが失敗した後にも動きますか。';
const ownStateHint = '関数の外で宣言した変数を変更していませんか。その変数は、すべての呼び出しで共有されます。';

export const mistakes: MistakesTranslation<typeof en> = {
  // Calls
  'missing-functions': ({ name, result, functions }) => ({
    found: `\`${name}\` が ${result} を返しました。`,
    expected: `関数 \`${functions.join('`、`')}\` を持つオブジェクトを返します。`,
    hint: '返したオブジェクトを、`packages/concurrency/src/stage.ts` のインターフェースと比べてください。',
  }),
  'never-settles': ({ name }) => ({
    found: `ほかの処理はすべて終わりましたが、\`${name}\` はまだ待っていました。このままでは永久に待ち続けます。`,
    expected: `処理が終わったら、\`${name}\` は戻ります。`,
    hint: '待機を終わらせるのは、コードのどの行ですか。その行は、結果が `undefined` などの場合にも必ず動きますか。',
  }),
  'error-ignored': (values) => ({
    found: `${firstError(values)}しかし、\`${values.name}\` は${values.hangs ? '待ち続けました' : '正常に戻りました'}。`,
    expected: `呼び出し元に失敗が伝わるように、\`${values.name}\` も同じエラーで失敗します。${anyError(values.error)}`,
    rule: errorRule,
    hint: values.hangs
      ? 'コードの中の `new Promise` は、どれもエラーの後に `reject` を呼び出しますか。'
      : values.source === 'reject'
        ? '`read` は、結果がエラーであることをどう判断しますか。そのとき、エラーを投げますか。'
        : 'すべてのプロミスを `await` していますか。`catch` がエラーを隠していませんか。',
  }),
  'other-error': (values) => ({
    found: `${firstError(values)}しかし、\`${values.name}\` は${values.isCopy ? '、あなたのコードが作った新しい `Error` オブジェクト' : `別のエラー ${values.found} `}で失敗しました。`,
    expected: `\`${values.name}\` は、${values.isCopy ? '元の' : '最初に起きた'}エラー ${values.error} のまま失敗します。${anyError(values.error)}`,
    rule: errorRule,
    hint: values.isCopy
      ? '`new Error` を呼び出しているのはどこですか。受け取った値をそのまま渡してください。'
      : values.isProgrammingError
        ? `新しいエラーを投げているのは、コードのどの行ですか。投げられた値が ${values.error} でも動く必要があります。`
        : values.name === 'allAtOnce'
          ? 'プロミスを 1 つずつ `await` していませんか。`Promise.all` はすべてをまとめて待ち、最初のエラーで失敗します。'
          : '時間的に最初に起きたエラーを、どうやって覚えていますか。後のエラーで上書きされませんか。',
  }),
  'calls-share-state': ({ name, alone, together }) => ({
    found: `テストが \`${name}\` を単独で使うと、結果は ${alone} でした。ほかの 2 つの呼び出しと同時に同じことをすると、結果は ${together} でした。`,
    expected: `結果は同じ ${alone} です。呼び出しは、ほかの呼び出しに影響してはいけません。`,
    rule: '呼び出しごとに別の状態を持つ',
    hint: ownStateHint,
  }),
  'busy-loop': () => ({
    found: 'あなたのコードは、待たずにループで `world.now` を繰り返し読みました。時刻は変わりませんでした。',
    expected: '`await world.wait(…)` で待ちます。そうすれば時間が進み、ほかのコードが動けます。',
    rule: 'コルーチンは、何かを await するまでスレッドを使い続ける',
    hint: '条件に `world.now` があり、本体に `await` がないループはどれですか。',
  }),
  'endless-waits': ({ waits }) => ({
    found: `あなたのコードは待機と再開を ${waits} 回繰り返した後も、まだ動いていました。`,
    expected: '処理が終わったら、コードは終了します。',
    hint: '待機を繰り返すループや、互いに起こし合う関数がありませんか。それはいつ終わるべきですか。',
  }),
  'too-many-orders': ({ orders }) => ({
    found: `コードが待つ回数が多いため、関数の実行順が ${orders} 通りを超えます。`,
    expected: '関数が待つのは、必要なところだけです。',
    hint: '関数を 1 回実行する間の `read`、`write`、`acquire` の呼び出しを数えてください。不要なものはどれですか。',
  }),
  'thread-ended': () => ({
    found: 'あなたの関数の実行中に、スレッドが終了しました。',
    expected: '関数が戻ります。',
    hint: 'スレッドを終わらせる可能性があるのはどの行ですか。終わらない再帰や、際限なく増えるリストはありませんか。',
  }),

  // Tasks
  'wrong-task-results': ({ way, found, expected }) => ({
    found: `\`${way}\` が ${found} を返しました。`,
    expected: `${expected} を返します。配列には、各タスクの結果がそのまま、タスクの順番で入ります。`,
    hint:
      found === 'undefined'
        ? '関数は結果を `return` していますか。'
        : 'それぞれの結果をどこに入れていますか。早く届いた結果、`undefined` の結果、配列の結果を確認してください。',
  }),
  'simultaneous-results-lost': ({ way, found, expected }) => ({
    found: `複数のタスクが同時に終わり、\`${way}\` が ${found} を返しました。`,
    expected: `すべてのタスクの結果が入った ${expected} を返します。`,
    hint: '複数のタスクが終わっていても、`Promise.race` が返す結果は 1 つだけです。ほかの結果はどこに保存していますか。',
  }),
  'task-started-twice': ({ task }) => ({
    found: `あなたのコードがタスク ${task} を 2 回開始しました。`,
    expected: 'どのタスクも 1 回だけ開始します。',
    hint: 'ループの各回で、その回のタスクを 1 回だけ呼び出していますか。',
  }),
  'task-started-late': ({ task, found, expected, limit, isAfterError }) => ({
    found: `同時に動かせるタスクは ${limit} 個でした。あなたのコードはタスク ${task} を ${found} ms に開始しました。`,
    expected: `タスク ${task} は ${expected} ms に開始します。その時点で、動いているタスクは ${limit} 個より少ないからです。`,
    hint: isAfterError
      ? nextTaskHint
      : 'このタスクを開始する前に、何を待っていますか。待ってよいのは、`limit` 個のタスクが動いている間だけです。',
  }),
  'not-started-at-once': ({ task, found }) => ({
    found: `\`allAtOnce\` は ${found} ms 待ってから、タスク ${task} を開始しました。`,
    expected: 'すべてのタスクが同時に動くように、どのタスクも 0 ms に開始します。',
    hint: 'タスクは呼び出したときに始まります。最初の `await` の前に、すべてのタスクを呼び出していますか。',
  }),
  'continued-after-error': ({ task, failed }) => ({
    found: `タスク ${failed} が失敗しました。その後、\`oneAfterAnother\` がタスク ${task} を開始しました。`,
    expected: 'エラーの後はタスクを開始しません。後のタスクは、失敗したタスクに依存していることがあるからです。',
    rule: '順番に行う処理は、最初のエラーで止まる',
    hint: 'ループの中の `catch` のせいで、ループが続いていませんか。',
  }),
  'returned-before-task': ({ way, task }) => ({
    found: `タスク ${task} が終わる前に、\`${way}\` が戻りました。`,
    expected: 'すべてのタスクが終わるまで待ってから、その結果を返します。',
    hint: 'すべてのタスクを開始し、戻る前にそのすべてを await していますか。',
  }),
  'empty-list-never-settles': ({ way }) => ({
    found: `テストは、空のリストで \`${way}\` を呼び出しました。\`${way}\` は、このままでは永久に待ち続けます。`,
    expected: `待つタスクがないので、\`${way}\` は空の配列を返します。`,
    hint: '待機を終わらせるのは、コードのどの行ですか。リストが空で、終わるタスクが 1 つもないときにも、その行は動きますか。',
  }),
  'task-never-called': ({ way }) => ({
    found: `\`${way}\` は、タスクを 1 つも呼び出さずに戻りました。`,
    expected: '各タスクを呼び出します。タスクは関数です。`task()` で開始し、`task` だけでは開始しません。',
    hint: 'タスクの後に `()` がありますか。`await task` では関数は呼び出されません。',
  }),
  'task-list-changed': ({ way }) => ({
    found: `\`${way}\` が配列 \`tasks\` を変更しようとしました。`,
    expected: '呼び出し元がまだ使うことがあるので、配列は変更しません。',
    rule: 'タスクのリストは呼び出し元のもの',
    hint: '`shift`、`pop`、`reverse` などは配列を変更します。添字かコピーを使ってください。',
  }),
  'previous-task-running': ({ task }) => ({
    found: `タスク ${task - 1} がまだ動いている間に、\`oneAfterAnother\` がタスク ${task} を開始しました。`,
    expected: `先にタスク ${task - 1} を待ちます。タスクは、前のタスクに依存していることがあるからです。`,
    hint: 'タスクは呼び出したときに始まります。次のタスクを呼び出す前に、各タスクを `await` していますか。',
  }),
  'limit-exceeded': ({ task, limit }) => ({
    found: `上限は ${limit} で、すでに ${limit} 個のタスクが動いていました。しかし、\`atMost\` はタスク ${task} も開始しました。`,
    expected: `タスク ${task} は、動いているタスクが 1 つ終わるまで待ちます。上限がないと、接続やメモリーを使い切ることがあります。`,
    hint: '動いているタスクをどう数えていますか。開始の直前に、毎回その数を `limit` と比べていますか。',
  }),
  'task-skipped': ({ way, task, next }) => ({
    found: `\`${way}\` が、タスク ${next} より先にタスク ${task} を開始しました。`,
    expected: `タスクは配列の順番で開始するので、タスク ${next} が先です。`,
    hint: '次のタスクをどう選んでいますか。配列の先頭から、飛ばさずに開始してください。',
  }),
  'task-left-out': ({ way, failed, left }) => ({
    found: `タスク ${failed} が失敗しました。\`${way}\` はタスク ${left} を開始しませんでした。`,
    expected: '失敗するタスクがあっても、すべてのタスクを実行します。',
    hint: nextTaskHint,
  }),

  // Long loops
  'steps-missing': ({ found, expected }) => ({
    found: `テストは回数 ${expected} で \`longLoop\` を呼び出しました。\`longLoop\` は ${found} ステップだけで戻りました。`,
    expected: `戻る前に、\`step\` を ${expected} 回呼び出します。`,
    hint: 'ループは最後のステップも実行しますか。すべての休止を `await` していますか。',
  }),
  'loop-blocks-thread': ({ steps, ms, most }) => ({
    found: `\`longLoop\` が ${steps} ステップを続けて実行しました。その間、別のコルーチンはスレッドが空くのを ${ms} ms 待ちました。`,
    expected: `ほかのコルーチンが待つのは、長くても ${most} ms です。${most > 20 ? 'このテストの 2 つのループで、それぞれ 20 ms です。' : ''}\`longLoop\` はそれに間に合うように休止します。`,
    hint: '休止には、ループの中の `await world.wait(0)` が必要です。次のステップに 5 ms かかるとき、休止までに最長で何 ms 経ちますか。',
  }),
  'wrong-step': ({ step, done, steps }) => ({
    found: `テストは回数 ${steps} で \`longLoop\` を呼び出しました。\`longLoop\` は${done === 0 ? '最初' : ` \`step(${done - 1})\` の次`}に \`step(${step})\` を呼び出しました。`,
    expected: `ここでは${done < steps ? ` \`step(${done})\` を呼び出します` : '戻ります'}。ステップは 0 から \`count - 1\` まで順番に進みます。`,
    hint: 'ループは、最初から最後までどの数を通りますか。',
  }),
  'step-after-error': ({ step }) => ({
    found: `\`step(7)\` がエラーを投げました。しかし、\`longLoop\` は \`step(${step})\` まで続けました。`,
    expected: 'エラーの後はステップを呼び出しません。',
    rule: '順番に行う処理は、最初のエラーで止まる',
    hint: 'ステップのエラーを catch していませんか。',
  }),

  // Futures
  'wrong-settle-return': ({ call, found, first }) => ({
    found: `テストはフューチャーを${first ? ` \`${first}\` で確定させた後` : '作り'}、\`${call}\` を呼び出しました。この呼び出しは ${found} を返しました。`,
    expected: first
      ? 'フューチャーはすでに確定しているので、false を返します。'
      : 'この呼び出しで確定するので、true を返します。',
    hint: '`resolve` と `reject` は、このフューチャーが確定済みかどうかをどう判断しますか。値は `undefined` のこともあります。',
  }),
  'read-too-early': ({ found }) => ({
    found: `テストはまだ \`resolve\` も \`reject\` も呼び出していません。しかし、\`read()\` は ${found} を返しました。`,
    expected: '`read()` は、フューチャーが確定するまで待ちます。それまでは結果がないからです。',
    hint: 'まだ結果がないとき、`read` は何を返しますか。',
  }),
  'reader-waits-forever': ({ reader, call }) => ({
    found: `テストはフューチャーを \`${call}\` で確定させました。しかし、読み手 ${reader} の \`read()\` は待ち続けました。`,
    expected: '`read()` を呼び出したのが確定の前でも後でも、すべての読み手が結果を受け取ります。',
    hint: 'この読み手に結果を渡すのは、コードのどの行ですか。読み手が複数のときや、後から来たときにも動きますか。',
  }),
  'wrong-read': ({ call, found, expected }) => ({
    found: `テストはフューチャーを \`${call}\` で確定させました。しかし、\`read()\` は ${found} を返しました。`,
    expected: `値は最初の \`resolve\` で決まるので、${expected} を返します。`,
    hint: 'フューチャーは値をどこに保存しますか。後の呼び出しや別のフューチャーが、それを上書きできますか。',
  }),
  'futures-share-state': () => ({
    found:
      'テストはフューチャーを 3 つ作り、そのうち 2 つを別々の値で確定させました。フューチャーは互いに影響しました。1 つだけなら正しく動きました。',
    expected: 'フューチャーごとに、別の結果と別の読み手を持ちます。',
    rule: '呼び出しごとに別の状態を持つ',
    hint: ownStateHint,
  }),

  // Updates
  'finished-before-write': ({ way }) => ({
    found: `\`${way}\` は \`cell.write\` を呼び出し、その書き込みが終わる前に戻りました。`,
    expected: '呼び出し元がセルの新しい値を読めるように、書き込みが終わるまで待ちます。',
    hint: '`cell.write` はプロミスを返します。そのプロミスを `await` していますか。',
  }),
  'finished-before-increment': ({ way }) => ({
    found: `\`${way}\` は、セルの値を変える前に終了しました。処理はその後も続いていました。`,
    expected: '呼び出し元がセルの新しい値を読めるように、すべての処理が終わるまで待ちます。',
    hint: `\`await\` を忘れていませんか。${way === 'incrementSafely' ? '`lock.run`、' : ''}\`cell.read\`、\`cell.write\` はプロミスを返します。`,
  }),
  'not-incremented': ({ way, before, found }) => ({
    found: `セルの値は ${before} でした。\`${way}\` を 1 回呼び出すと、${found} になりました。`,
    expected: `呼び出しのたびに現在の値に 1 を足すので、${before + 1} になります。`,
    hint: '毎回 `await cell.read()` でセルを読み、その数に 1 を足して書いていますか。',
  }),
  'no-update-lost': ({ calls, found }) => ({
    found: `セルの値は 0 でした。\`incrementUnsafely\` を同時に ${calls} 回呼び出すと、${found} になりました。`,
    expected: '1 になります。この関数はわざと更新を失います。どの呼び出しも 0 を読み、1 を書きます。',
    hint: '呼び出しがほかの呼び出しを待っていませんか。`incrementUnsafely` からは、その保護を外してください。',
  }),
  'increment-lost': ({ calls, found }) => ({
    found: `セルの値は 0 でした。\`incrementSafely\` を同時に ${calls} 回呼び出すと、${found} になりました。`,
    expected: `${calls} になります。各呼び出しは、次の呼び出しが読む前に書き込みを終えます。`,
    hint: '`cell.read` と `cell.write` は、どちらも同じ `lock.run` の中にありますか。',
  }),
  'written-after-error': ({ way, access, found }) => ({
    found: `セルの値は 5 で、\`cell.${access}\` が失敗しました。その後、\`${way}\` はセルに ${found} を書き込みました。`,
    expected: 'エラーの後は処理を止めます。セルの値は 5 のままです。',
  }),
  'update-lost': ({ calls, found, expected }) => ({
    found: `セルの値は 0 でした。テストは \`incrementSafely\` を ${calls} 回呼び出しました。同時に、別の関数が \`lock.run\` の中で 100 を足しました。最後に、セルの値は ${found} でした。`,
    expected: `${expected} になります。読み取りから書き込みまでの間は、ロックでほかの関数を待たせます。`,
    hint: '引数の `lock` を使っていますか。そのロックを、`cell.write` が終わるまで持っていますか。',
  }),
  'lock-kept': ({ way, failed }) => ({
    found: `${failed ? `\`cell.${failed}\` が失敗したので、\`${way}\` も失敗しました` : `\`${way}\` が戻りました`}。しかし、あなたのコードはロックを解放しませんでした。`,
    expected: `${failed ? 'エラーの後でも' : ''}ロックを解放します。そうしないと、後の呼び出し元がすべて待ち続けます。`,
    rule: '関数は、エラーの後でもロックを解放する',
    hint: 'ロックを解放するのはどの行で、その行はこの場合にも動きますか。`lock.run` なら、必ずロックを解放します。',
  }),

  // Locks
  'second-holder': ({ caller, holder, context }) => ({
    found: `呼び出し元 ${holder} がまだロックを持っていました。しかし、あなたの \`mutex\` は呼び出し元 ${caller} にもロックを渡しました。`,
    expected: `呼び出し元 ${caller} は、呼び出し元 ${holder} が終わるまで待ちます。同時にロックを持てるのは 1 つだけです。`,
    hint: {
      release: '同じ解放の関数が 2 回呼び出されると、コードの中で何が起きますか。',
      acquire: 'ロックの確認と取得の間に `await` はありませんか。1 回の解放で 2 つの呼び出し元を起こしていませんか。',
      run: '`run` は、`critical` のプロミスが完了するまでロックを持ちますか。2 つの呼び出し元の両方に、ロックが空いて見えませんか。',
      both: '`run` と `acquire` は、同じロックを 1 ステップで取得しますか。`run` は、`critical` が終わるまでロックを持ちますか。',
    }[context],
  }),
  'caller-overtaken': ({ caller, first }) => ({
    found: `呼び出し元 ${first} は、呼び出し元 ${caller} より先にロックを要求しました。しかし、あなたの \`mutex\` は呼び出し元 ${caller} に先にロックを渡しました。`,
    expected: `いちばん長く待っている呼び出し元 ${first} が、先にロックを取得します。`,
    hint: '解放したとき、待っている呼び出し元のどれを起こしますか。それが再開するまでの間、新しい呼び出し元にロックが空いて見えませんか。',
  }),
  'caller-waits-forever': ({ caller, isAfterError }) => ({
    found: `呼び出し元 ${caller} はロックを要求しましたが、あなたの \`mutex\` はロックを渡しませんでした。それまでの保持者はすべて終わっていました。`,
    expected: `${isAfterError ? 'エラーの後でも、' : ''}ほかの呼び出し元が使い終わったらすぐに、呼び出し元 ${caller} がロックを取得します。そうしないと、その処理はいつまでも実行されません。`,
    hint: isAfterError
      ? '`critical` が失敗したときや、すぐにエラーを投げたときにも、`run` はロックを解放しますか。'
      : '解放のたびに、次の呼び出し元を起こしていますか。待っている呼び出し元がなければ、ロックを空きにしていますか。',
  }),
  'wrong-run-result': ({ found, expected }) => ({
    found: `関数 \`critical\` は ${expected} を返しました。しかし、\`run\` は ${found} を返しました。`,
    expected: `\`critical\` の結果 ${expected} を返します。`,
    hint: 'ロックを解放した後、`run` はどの値を返しますか。',
  }),
  'run-fails': () => ({
    found: '`run` の呼び出しが、別の呼び出し元のエラーで失敗しました。',
    expected: '`run` は、自分に渡された `critical` の結果かエラーだけを返します。',
    hint: '前のエラーで reject されたプロミスを、次の呼び出し元が待っていませんか。',
  }),
  'locks-not-independent': () => ({
    found:
      'テストは `mutex()` でロックを 2 つ作りました。ある呼び出し元が 1 つ目のロックを持っている間、別の呼び出し元は 2 つ目のロックを取得できませんでした。',
    expected: '2 つのロックは独立しているので、両方の呼び出し元が同時にロックを持てます。',
    hint: 'ロックはどの変数を使っていますか。その変数は `mutex()` の中で宣言していますか。',
  }),
};
