/** The messages about mistakes in stage 06, in Japanese. */
import type { MistakesTranslation } from '../../texts/texts.ts';
import type { mistakes as en, SavePattern } from './mistakes.en.ts';

const dataHints = {
  saves: {},
  opened: {},
  values: {
    hint: 'このフィールドを出来事の中で探してください。最後の変更はストアにありますか。`open` はそれを変えずに、正しい順番で読んでいますか。',
  },
  order: { hint: '出来事の中で、呼び出しとバッチを比べてください。すべての save を、呼び出しの順に書いていますか。' },
  closed: { hint: '`close` の前に呼び出された save はすべて書き、後の save は書かないようになっていますか。' },
  copy: {
    hint: '呼び出し側は、呼び出しの後でオブジェクトを変更します。そのとき、まだそのオブジェクトを使っていませんか。',
  },
  'two-logs': { hint: '2 つのログが開いています。`open` の外で宣言している変数はどれですか。' },
};

export const mistakes: MistakesTranslation<typeof en> = {
  // Calls that fail or never end
  'wrong-result-of-open': ({ result }) => ({
    found: `\`open\` が ${result} を返しました。`,
    expected: '`saved`、`save`、`close` を持つオブジェクトを返します。',
    hint: '`open` が返すオブジェクトを、`log-store.ts` のインターフェース `OpenedLog` と比べてください。',
  }),
  'no-plain-data': ({ path }) => ({
    found: `\`open\` が返した値に、プレーンなデータではないものがあります。\`${path}\` を確認してください。`,
    expected: 'オブジェクト、配列、文字列、数値、真偽値、null だけを返します。',
    hint: 'そこにあるのは `Map`、`Set`、日付のどれですか。保存したデータには、JSON で表せるものしかありませんでした。',
  }),
  'open-failed': ({ error }) => ({
    found: `\`open\` がエラー「${error}」で失敗しました。`,
    expected:
      'このストアには、再起動、クラッシュ、容量不足の前にあなたのコードが書いたものしかないので、ログは開きます。',
    hint: 'このエラーの原因はどのキーと値ですか。`open` が受け入れるべきものですか。それとも `save` が書いてはいけなかったものですか。',
  }),
  'invalid-value-used': ({ error }) => ({
    found: `\`open\` は壊れた値を使い、「${error}」で失敗しました。`,
    expected: '値は使う前に検査します。途中で切れた最後の書き込みは無視し、ほかの破損は自分の `Error` で報告します。',
    hint: 'どの値についても、解析する前に文字列全体の `checksum` を確認していますか。解析するのは、`save` が作った文字列そのものですか。',
  }),
  'open-hangs': () => ({
    found: 'ストアの処理はすべて終わりましたが、`open` が完了しません。',
    expected: '保存されたデータを読み終えたら完了します。',
    hint: '`open` はどのプロミスを待っていますか。それを完了させるのは、コードのどの行ですか。',
  }),
  'save-failed': ({ save, error }) => ({
    found: `ストアはエラーを報告していませんが、save ${save} がエラー「${error}」で失敗しました。`,
    expected: 'save は成功します。',
    hint: 'このエラーをコードの中から探してください。どんな save を、なぜ拒否していますか。',
  }),
  'save-hangs': ({ save }) => ({
    found: `ストアの処理はすべて終わりましたが、save ${save} が完了しません。`,
    expected: 'データが永続化されたら完了します。',
    hint: '`save` が返したプロミスを追ってください。それを解決するのは、コードのどの行ですか。',
  }),
  'endless-writes': ({ steps }) => ({
    found: `ディスクが ${steps} ステップ進んでも、新しい処理の依頼が続いています。`,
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
    hint: '`close` はどのプロミスを待っていますか。save が失敗したときや、save が 1 つもなかったときにも完了しますか。',
  }),
  'repeated-close-hangs': () => ({
    found: '`close` を複数回呼び出しましたが、完了しない呼び出しがありました。',
    expected: 'ログがすでに閉じていても、どの呼び出しも完了します。',
    hint: 'もう一度 `close` を呼び出すと、コードの中では何が変わりますか。',
  }),
  'closed-too-early': ({ save }) => ({
    found: `save ${save} をまだ書き込んでいる間に、\`close\` が完了しました。`,
    expected: 'それまでの save をすべて待ちます。直後にプロセスが終了することがあるからです。',
    hint: '`close` は 2 回呼ばれることもあります。どちらの呼び出しも、ディスクを待っている save を含めて、すべての save を待ちますか。',
  }),
  'save-dropped-by-close': () => ({
    found: 'save 1 を書き込んでいる間に `close` を呼び出すと、save 1 が成功しませんでした。',
    expected: 'save 1 が成功し、その後で `close` が完了します。',
  }),
  'saved-after-close': ({ save }) => ({
    found: `\`close\` の後に呼び出した save ${save} が失敗しませんでした。`,
    expected: 'ログは閉じているので、失敗します。',
    hint: '`close` は、待つ前にログを閉じた状態にしていますか。`save` は、最初にそれを確認していますか。',
  }),

  // Data that is found when the log is opened
  'value-differs': ({ path, found, expected, topic }) => ({
    found: `ログを開き直すと、\`${path}\` は ${found} でした。`,
    expected: `${topic === 'opened' ? '前回の `open` が返した値' : '受け付けたすべての保存の結果'}は ${expected} です。`,
    ...dataHints[topic],
  }),
  'successful-save-lost': ({ restored, first, last }) => ({
    found: `\`open\` が ${restored} を返しました。save ${last} は成功していましたが、${first === last ? `save ${last}` : `save ${first} から ${last} まで`}のデータがありません。`,
    expected:
      '最後に成功した save までのデータをすべて返します。ノードがそのデータに基づいてすでに動いていることがあるからです。',
    hint: '出来事の中からこの save を探してください。成功する前に、データを書いてから sync しましたか。後の書き込みが上書きしていませんか。',
  }),
  'incomplete-saves': ({ restored, possible }) => ({
    found: `\`open\` が ${restored} を返しました。どの save の後のデータとも一致しません。`,
    expected: `${possible.map(({ save, data }) => `${data}（${save === 0 ? '最初の save の前' : `save ${save} の後`}）`).join('、または ')}です。`,
    hint: '1 回の save を複数の操作やバッチで書いていませんか。クラッシュで一部だけが残ったことを、`open` はどうやって見分けますか。',
  }),
  'returned-data-changed': ({ path }) => ({
    found: `\`open\` が呼び出し元に返した \`${path}\` を、後の save が変更しました。`,
    expected: '返したデータは呼び出し元のものなので、変更しません。',
    hint: '`open` が返した後のオブジェクトを、コードの中でまだ使っていませんか。',
  }),
  'wrong-data-after-full-disk': ({ restored, expected }) => ({
    found: `ディスクへの書き込みが失敗しました。その後、\`open\` が ${restored} を返しました。`,
    expected: `成功した save の結果は ${expected} です。失敗した save が加わっていてもかまいませんが、一部だけが残ることはありません。`,
    hint: 'バッチが失敗した save や、書いていない save が成功していませんか。途中で切れた値や、前提となる save の失敗の後に、書き続けていませんか。',
  }),

  // Damaged data and a full disk
  'damage-ignored': ({ restored }) => ({
    found: `永続化されたデータが壊れているか、なくなっていますが、\`open\` は ${restored} を返しました。`,
    expected:
      '`open` は失敗し、何が問題かを伝えます。投票先を失ったノードは、同じタームで 2 回投票するおそれがあります。',
    hint: '途中で切れるのは最後の書き込みだけです。ほかの値が欠けていたり、`checksum` と合わなかったりしたとき、`open` は必ず失敗しますか。',
  }),
  'read-error-ignored': ({ restored }) => ({
    found: `\`open\` の読み込み中にストアがエラーを報告しましたが、\`open\` は ${restored} を返しました。`,
    expected:
      '保存されたデータがすべてはわからないので、`open` も失敗します。投票先を失ったノードは、2 回投票するおそれがあります。',
    hint: '`get` や `iterator` のエラーを処理しているのは、コードのどの部分ですか。そのとき何を返しますか。',
  }),
  'unclear-error': ({ error }) => ({
    found: `永続化されたデータが壊れていて、\`open\` がエラー「${error}」で失敗しました。`,
    expected: '何が問題かを 1 つの文で伝える `Error` を投げます。',
    hint: '壊れているのはどのレコードですか。それを見つけるには、どんな情報が必要ですか。',
  }),
  'damaged-store-changed': () => ({
    found: '`open` は壊れたストアを拒否しましたが、ストアのデータも変更しました。',
    expected: '後で調査や修復ができるように、ストアをそのまま残します。',
    hint: 'すべてのデータを確認する前に、削除や書き込みをしていませんか。',
  }),
  'save-hangs-on-full-disk': ({ save }) => ({
    found: `ディスクへの書き込みが失敗した後、save ${save} が成功も失敗もしません。`,
    expected: '失敗します。再起動後にデータがない可能性を、呼び出し元に伝えるためです。',
    hint: '失敗するバッチを待っている save があります。それらのプロミスを失敗させるのは、コードのどの行ですか。',
  }),

  // Costs
  'too-many-syncs': ({ saves, syncs, most, calls }) => ({
    found: `${savePatterns[calls](saves)}これに ${syncs} 回の sync が必要でした。`,
    expected: `多くても ${most} 回です。sync は遅いので、待っている save はすべて次の sync を共有します。`,
  }),
  'save-postponed': ({ save, later }) => ({
    found: `ディスクが動き続け、その間にさらに ${later} 回の save が呼び出されましたが、save ${save} はまだ完了していません。`,
    expected: 'データを永続化した sync の後で完了します。後から来た save は待ちません。',
    hint: 'save をいつ解決していますか。その save の sync の後ですか、ほかの save がなくなったときですか。',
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
  'many-callers': (saves) => `40 の呼び出し元が、それぞれ順番に、合計 ${saves} 回の save を行いました。`,
};
