/** The messages about mistakes in stage 06, in Japanese. */
import type { MistakesTranslation } from '../../../texts/texts.ts';
import { type Difference, type mistakes as en, openError, type SavePattern } from './mistakes.en.ts';

const compareRecords = '`save` が書くキーと値を、`open` が適用する変更と比べてください。';

const topics = {
  empty: {
    situation: 'ストアは空でした。',
    reason: '何も保存していないからです',
    hint: '`open` は毎回、新しい空のオブジェクトから始めていますか。',
  },
  values: {
    situation: 'テストはデータを保存し、プロセスを再起動しました。',
    hint: 'どの save も、エンコードして別々のキーに書いていますか。`open` は、レコードを飛ばさずにすべてデコードしていますか。',
  },
  lists: {
    situation: 'テストはリストの変更を保存し、プロセスを再起動しました。',
    hint: 'どの変更も、save の順に 1 回ずつ `applyChanges` に渡っていますか。',
  },
  many: {
    situation: 'テストは何度も保存し、プロセスを再起動しました。',
    hint: '`open` は、すべての save を順に適用していますか。ストアはキーを文字列として並べるので、10 は 9 より前です。',
  },
  restarts: {
    situation: 'テストは、データを保存し、プロセスを再起動しました。',
    hint: '`open` がレコードを飛ばしていませんか。飛ばしているなら、その条件はどんな値を比べていますか。',
  },
  recovered: {
    situation: 'クラッシュやディスクのエラーの後、テストはログを開いてもう一度保存しました。その後、停電が起きました。',
    hint: '最初の障害はストアに何を残しましたか。次の save はどのキーを使い、`open` はそのレコードを適用しますか。',
  },
  order: {
    situation: 'テストはディスクを待たずに `save` を呼び出しました。すべて成功した後、プロセスが再起動しました。',
    reason: 'save は呼び出しの順に反映されるからです',
    hint: 'どの save も 1 回ずつ書かれ、呼び出しの順に適用されていますか。',
  },
  closed: {
    situation: 'テストはログを閉じ、プロセスを再起動しました。',
    reason: '`close` より前の save だけがすべて保存されるからです',
    hint: '`close` の後の `save` は、`waiting` に追加する前にエラーを投げていますか。それより前の save は、すべて書かれていますか。',
  },
  copy: {
    situation: 'テストは `save` を呼び出した直後に、渡したデータを変更しました。その後、プロセスが再起動しました。',
    reason: '`save` は呼び出された時点のデータを保存するからです',
    hint: '`save` は、最初の `await` より前に `encode` を呼んでいますか。`open` は、すべての save を適用していますか。',
  },
  reused: {
    situation:
      'テストはオブジェクトを保存し、変更してから、同じオブジェクトをもう一度保存しました。その後、プロセスが再起動しました。',
    hint: '`open` は、新しい空のオブジェクトから始めていますか。`save` は毎回、引数全体をエンコードしていますか。',
  },
  result: {
    situation: 'テストはオブジェクト `saved` を変更し、さらに保存しました。その後、プロセスが再起動しました。',
    reason: '保存されたデータを変えるのは `save` だけだからです',
    hint: '`open` は `applyChanges` を使っていますか。呼び出し元のものである `saved` を、`save` が使っていませんか。',
  },
  busy: {
    situation:
      'ストアが前の save を書き込んでいる間に、テストは `save` を呼びました。その後、プロセスを再起動しました。',
    hint: 'バッチの途中で届いた save も、ほかの save を上書きせずに書かれていますか。',
  },
  'two-logs': {
    situation: '2 つのログが、別々のストアで同時に開いていました。テストは両方に保存し、片方を開き直しました。',
    reason: 'ログには、そのログへの save だけがすべて入るからです',
    hint: '変数は、すべて `open` の中で宣言していますか。外で宣言すると、2 つのログで共有されます。',
  },
};

const dataWith = (path: string, value: string | null): string =>
  `、\`${path}\` ${value === null ? 'のない' : `が ${value} の`}データ`;

const expectedData = ({ path, expected }: Difference): string =>
  `\`${path}\` は${expected === null ? '存在しません' : ` ${expected} です`}。`;

const overwrote = (key: string): string =>
  `再起動の後、あなたのコードはキー "${key}" にもう一度書き込み、前のプロセスのレコードを上書きしました。次の `;

const openHints = {
  json: '`open` がデコードする文字列は、どれもちょうど 1 回の `encode` の結果で、前後に何も付いていませんか。',
  list: 'どの save も、最初の `await` より前にキーを確保していますか。`open` は、各レコードを順に 1 回ずつ適用していますか。',
  own: 'このエラーは、どの行が、どんな値のときに投げていますか。途中で切れた最後のレコードは、`open` が無視しなければなりません。キーを飛ばしたり、途中で切れたレコードや失敗したバッチの後ろに書いたりしていませんか。',
};

export const mistakes: MistakesTranslation<typeof en> = {
  // Calls that fail or never end
  'wrong-result-of-open': ({ result }) => ({
    found: `\`open\` が ${result} を返しました。`,
    expected: '`saved`、`save`、`close` を持つオブジェクトを返します。',
    hint: '`open` のどの `return` も、ステップ 1 と同じ形のオブジェクトを返していますか。',
  }),
  'no-plain-data': ({ path }) => ({
    found: `\`open\` が返した値に、プレーンなデータではないものがあります。\`${path}\` を確認してください。`,
    expected: 'オブジェクト、配列、文字列、数値、真偽値、null だけを返します。',
    hint: 'この値を入れているのはどの行ですか。',
  }),
  'open-failed': ({ error }) => ({
    found: `ストアには、あなたのコードが書いたデータしかありませんでした。しかし \`open\` はエラー「${error}」で失敗しました。`,
    expected: '`open` は成功します。間違いは、書き込む内容にあることも、読み方にあることもあります。',
    hint: openHints[openError(error)],
  }),
  'invalid-value-used': ({ error }) => ({
    found: `\`open\` はストアの不正な値を使いました。そのため、エラー「${error.replaceAll('\0', '␀')}」が起きました。`,
    expected:
      '`open` は、どのレコードも、デコードする前に検査します。壊れたレコードには、どんな内容もありうるからです。',
    hint: '`open` は、保存されたどのチェックサムも、本文全体の `checksum` と比べていますか。合わないときも、本文をデコードしていませんか。',
  }),
  'open-hangs': () => ({
    found: 'ストアの処理はすべて終わりましたが、`open` が完了しません。',
    expected: '保存されたデータを読み終えたら完了します。',
    hint: '`open` はどのプロミスを待っていますか。それを完了させるのは、コードのどの行ですか。',
  }),
  'save-failed': ({ save, error }) => ({
    found: `ストアはエラーを報告していませんが、save ${save} がエラー「${error}」で失敗しました。`,
    expected: 'save は成功します。',
    hint: 'このエラーは、どの行が、どんな値のときに投げていますか。',
  }),
  'argument-changed': () => ({
    found: '`save` が、引数として受け取ったオブジェクトを書き換えています。',
    expected: '呼び出し元がこのデータを使い続けるので、`save` は引数を読むだけにします。',
    hint: '引数のフィールドに代入したり、そのリストを変更したりしているのはどこですか。代わりにコピーを変更してください。',
  }),
  'save-hangs': ({ save, hasFailed }) => ({
    found: `${hasFailed ? '`store.batch` の呼び出しが失敗しました' : 'ストアの処理はすべて終わりました'}。save ${save} は成功も失敗もしませんでした。`,
    expected: `save ${save} は、${hasFailed ? 'データを書けなければ失敗します' : 'そのバッチが終わったら成功します'}。そうしないと、呼び出し元が待ち続けます。`,
    hint: `この \`save\` が返したプロミスを追ってください。それを${hasFailed ? '失敗させる' : '解決する'}のは、コードのどの行ですか。`,
  }),
  'endless-writes': ({ steps }) => ({
    found: `ディスクは書き込みと sync を ${steps} 回終えました。しかし、あなたのコードは新しい処理を始め続けました。`,
    expected: '1 回の save に必要な処理は数個だけです。その後、ストアの処理はなくなります。',
    hint: '何度も書き込みを繰り返しているのは、コードのどの部分ですか。それはいつ終わるべきですか。',
  }),

  // close
  'close-failed': ({ error }) => ({
    found: `\`close\` がエラー「${error}」で失敗しました。`,
    expected: '`close` は失敗しません。save が失敗した場合、そのエラーは save の呼び出し元にすでに届いています。',
    hint: '`close` はどのプロミスを待っていますか。save が失敗した場合、そのプロミスも失敗することがあります。',
  }),
  'close-hangs': () => ({
    found: '実行中の save はありませんが、`close` が完了しません。',
    expected: 'それまでの save がすべて成功または失敗したら完了します。',
    hint: '`close` はどのプロミスを待っていますか。save が失敗したときや、`close` を 2 回呼んだときにも完了しますか。',
  }),
  'closed-too-early': ({ save }) => ({
    found: `save ${save} をまだ書き込んでいる間に、\`close\` が完了しました。`,
    expected: 'それまでの save をすべて待ちます。直後にプロセスが終了することがあるからです。',
    hint: '`close` はどのプロミスを待っていますか。書き込みがまだ始まっていない save も含まれますか。2 回目の `close` も待ちますか。',
  }),
  'save-dropped-by-close': () => ({
    found: 'save 1 を書き込んでいる間に `close` を呼び出すと、save 1 が成功しませんでした。',
    expected: 'save 1 は `close` より前に始まったので、成功します。',
    hint: '失敗してよいのは、`close` の後に呼ばれた save だけです。この save を止めているのはどの行ですか。変数は、すべて `open` の中で宣言していますか。',
  }),
  'saved-after-close': ({ save }) => ({
    found: `\`close\` の後に呼び出した save ${save} が失敗しませんでした。`,
    expected: 'ログは閉じているので、失敗します。',
    hint: '`close` は、待つ前にログを閉じた状態にしていますか。`save` は、最初にそれを確認して、エラーを投げていますか。',
  }),
  'other-log-closed': () => ({
    found:
      '2 つのログが別々のストアで開いていました。テストが 2 つ目のログを閉じると、1 つ目のログへの save が成功しませんでした。',
    expected: '1 つ目のログは開いたままなので、save は成功します。',
    hint: '変数は、すべて `open` の中で宣言していますか。外で宣言すると、2 つのログで共有されます。',
  }),

  // Data that is found when the log is opened
  'restored-data-differs': (values) => {
    const { situation, reason, hint } = {
      reason: '`open` は保存された内容をそのまま返すからです',
      ...topics[values.topic],
    };
    return {
      found: `${values.overwritten === undefined ? situation : overwrote(values.overwritten)}\`open\` は${dataWith(values.path, values.found)}を返しました。`,
      expected: `${expectedData(values)}${reason}。`,
      hint: values.overwritten
        ? '次の save が最初の空いているキーを使えるように、`open` はすべてのレコードを数えていますか。'
        : `${values.topic === 'empty' ? '' : compareRecords}${hint}`,
    };
  },
  'opened-data-changed': ({ path, found, expected }) => ({
    found: `クラッシュの後、\`open\` は${dataWith(path, expected)}を返しました。その後に停電が起きました。次の \`open\` は${dataWith(path, found)}を返しました。`,
    expected:
      'どちらの `open` も同じデータを返します。ノードはそのデータに基づいて動くので、`open` は返る前にデータを永続化します。',
    hint: '強制終了されたプロセスは、sync していないデータを残すことがあります。`open` は返る前に必ず sync を待ち、その sync が失敗したら失敗しますか。',
  }),
  'resolved-save-lost': (values) => ({
    found: `save ${values.save} が成功しました。その後、プロセスがクラッシュして再起動しました。\`open\` は${dataWith(values.path, values.found)}を返しました。`,
    expected: `save ${values.save} の後と同じく、${expectedData(values)}成功した save のデータは、どのクラッシュの後にも残ります。${values.path.includes('votedFor') ? 'そうしないと、クラッシュで投票が消えてノードがもう一度投票でき、1 つのタームに 2 台のリーダーが生まれかねません。' : ''}`,
    hint: values.wasSynced
      ? `${compareRecords}クラッシュの後も、save ${values.save} はストアに残っていますか。残っているなら、\`open\` がそれを返さないのはなぜですか。`
      : 'この save を書くバッチの第 2 引数に、`{ sync: true }` を渡していますか。`save` は、必ずそのバッチを待っていますか。',
  }),
  'incomplete-saves': ({ restored, possible }) => ({
    found: `保存中にプロセスがクラッシュしました。再起動後、\`open\` は ${restored} を返しました。これは、完全な save の結果ではありません。`,
    expected: `${possible.map(({ save, data }) => `${data}（${save === 0 ? '最初の save の前' : `save ${save} の後`}）`).join('、または ')}です。クラッシュで最新の save が失われてもかまいませんが、save の一部だけが失われてはいけません。`,
    hint: `${compareRecords}欠けている save や、一部しかない save はどれですか。クラッシュでは、sync されていない書き込みの一部だけが残ることがあります。`,
  }),
  'returned-data-changed': ({ path }) => ({
    found: `\`open\` が呼び出し元に返した \`${path}\` を、後の save が変更しました。`,
    expected: '返したデータは呼び出し元のものなので、変更しません。',
    hint: '`open` が返した後のオブジェクトを、コードの中でまだ使っていませんか。',
  }),
  'wrong-data-after-full-disk': ({ restored, expected }) => ({
    found: `\`store.batch\` の呼び出しが失敗しました。再起動後、\`open\` は ${restored} を返しました。`,
    expected: `成功した save の結果である ${expected} を返します。save が成功してよいのは、データが永続化されたときだけです。`,
    hint: '`store.batch` が失敗したとき、その save は失敗しますか。その後の save を成功させてもよいですか。',
  }),

  // Damaged data and a full disk
  'damage-accepted': ({ key, isMissing }) => ({
    found: `テストはキー「${key}」${isMissing ? 'を削除しました' : 'の値を壊しました'}。このキーは、最後の save より前に永続化されていました。しかし \`open\` はエラーなしで返りました。`,
    expected:
      '保存したデータが失われているので、`open` は `Error` を投げます。無視してよいのは、最後の書き込みの破損だけです。',
    hint: isMissing
      ? 'キーが次の番号でなければ、そのレコードが壊れていても、`open` はエラーを投げていますか。'
      : '`open` は、どの値も全体を `checksum` と比べていますか。値が合わず、後ろにまだキーがあるとき、どうしますか。',
  }),
  'read-error-ignored': ({ restored }) => ({
    found: `\`open\` の読み込み中にストアがエラーを報告しましたが、\`open\` は ${restored} を返しました。`,
    expected: '保存されたデータをすべては読めなかったので、`open` も失敗します。',
    hint: '`get` や `iterator` のエラーを処理しているのは、コードのどの部分ですか。そのとき何を返しますか。',
  }),
  'unclear-error': ({ error }) => ({
    found: `永続化されたデータが壊れていて、\`open\` がエラー「${error}」で失敗しました。`,
    expected: '何が問題かを 1 つの文で伝える `Error` を投げます。',
    hint: '`new Error(…)` を投げていますか。そのメッセージは、壊れたレコードを示す文になっていますか。',
  }),
  'damaged-store-changed': () => ({
    found: '`open` は壊れたストアを拒否しましたが、ストアのデータも変更しました。',
    expected: '後で調査や修復ができるように、ストアをそのまま残します。',
    hint: 'すべてのデータを確認する前に、削除や書き込みをしていませんか。',
  }),

  // Costs
  'too-many-syncs': ({ saves, syncs, most, calls }) => ({
    found: `${savePatterns[calls](saves)}これに ${syncs} 回の sync が必要でした。`,
    expected: `多くても ${most} 回です。sync は遅いので、待っている save はすべて次の sync を共有します。`,
    hint: '`store.batch` を呼んでいるのはどの行ですか。どのバッチも、前のバッチを待ってから、`waiting` のすべてを書いていますか。',
  }),
  'save-postponed': ({ save, later }) => ({
    found: `ディスクが動き続け、その間にさらに ${later} 回の save が呼び出されましたが、save ${save} はまだ完了していません。`,
    expected: 'データを永続化した sync の後で完了します。後から来た save は待ちません。',
    hint: 'この save のバッチが終わってから save が成功するまでの間、何を待っていますか。',
  }),
  'writes-too-much': ({ saves, size, length, written, most }) => ({
    found: `${length} エントリのログに、合計 ${size} 文字の save を ${saves} 回行うと、ストアに ${written} 文字が書き込まれました。`,
    expected: `save は変更された部分だけを書き込むので、多くても ${most} 文字です。`,
  }),
  'reads-too-much': ({ read, size, most }) => ({
    found: `ストアにある値は ${size} 個ですが、\`open\` は ${read} 個を読み込みました。`,
    expected: `多くても ${most} 個です。それぞれの値は 1、2 回読めば足ります。`,
    hint: '`open` は、ストア全体を何回読んでいますか。',
  }),
};

const savePatterns: Record<SavePattern, (saves: number) => string> = {
  'at-once': (saves) => `${saves} 回の save を同時に呼び出しました。`,
  'during-a-sync': (saves) => `${saves} 回の save のうち、2 回目以降はすべて最初の sync の間に呼び出しました。`,
  'many-callers': (saves) =>
    `40 の呼び出し元が合計 ${saves} 回の save を行いました。常に約 40 の save が待っていました。`,
};
