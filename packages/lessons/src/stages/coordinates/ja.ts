/** The Japanese texts of stage 10. */
import type { PartialTranslation } from '@weekend/protocol/language';
import type { en } from './en.ts';

export const ja: PartialTranslation<typeof en> = {
  scenes: {
    distance: {
      before:
        '地図上で 100 ms 離れた 2 つのメンバーの高さは、どちらも 5 ms です。あなたのファイルは、まだ推定できません。',
      after: '地図上で 100 ms 離れた 2 つのメンバーの高さは、どちらも 5 ms です。あなたの推定は 110 ms です。',
    },
    spring: {
      before: '20 ms の力がメンバーを引きますが、動きません。',
      after: '20 ms の力が、メンバーを 100 ms の距離から 80 ms の距離へ引き寄せます。',
    },
    'random-direction': {
      before: '新しい 2 つのメンバーが同じ点にいます。押すと、位置が `NaN` になります。',
      after: '新しい 2 つのメンバーが同じ点にいます。20 ms の力で押すと離れます。',
    },
    confidence: {
      before: 'クラウドの 20 リージョンが互いに ping しますが、全員が同じ点にいるままです。',
      after: 'クラウドの 20 リージョンが 1,000 回ずつ ping すると、あなたの地図が形になります。',
    },
    'invalid-data': {
      before: '壊れたメンバーが `NaN` を送ると、あなたのメンバーの位置も `NaN` になります。',
      after: '壊れたメンバーが `NaN` を送っても、あなたのメンバーは動きません。',
    },
    'latency-filter': {
      before: '100 ms の ping が 3 回続いた後、1 回が 2 秒かかります。あなたのメンバーは {moved} ms 動きます。',
      after: '100 ms の ping が 3 回続いた後、1 回が 2 秒かかります。あなたのメンバーはそれを無視します。',
    },
    adjustment: {
      before: 'クラウドの 20 リージョンが位置を求めますが、補正値はすべて 0 のままです。',
      after:
        '東京とモントリオールは互いに一度も ping しません。地図の予測は {predicted} ms、実際は {actual} ms です。このようなペアの誤差の中央値は {percent} %、補正値は最大 {adjustment} ms です。',
    },
  },
  prevents: {
    distance: '推定が誤っていると、リクエストが最も近いサーバーではなく遠いサーバーへ送られます。',
    spring: 'メンバーが誤った向きに動くと、ping のたびに地図が悪くなります。',
    'random-direction': '全メンバーは同じ点から始まるので、その点か、1 本の直線の上にとどまってしまいます。',
    height: '正しい高さがないと、回線の遅いメンバーには、往復時間に合う位置がないことがあります。',
    confidence: '動きやその重みが誤っていると、メンバーは互いを正しい位置から引き離します。',
    'invalid-data': '`NaN` などの不正な値は、1 つでも ping のたびに広がり、全メンバーの座標を壊しかねません。',
    'latency-filter':
      'この規則がないと、遅い ping 1 回で、メンバーが正しい位置から大きく動いたり、経路の変化に気づくのが遅れたりすることがあります。',
    adjustment:
      'この規則がないと、あるメンバーについての推定が、平均して長すぎたり短すぎたりするままになることがあります。',
    'cloud-regions': '不正確な地図は、リクエストを誤ったリージョンへ送ります。',
  },
};
