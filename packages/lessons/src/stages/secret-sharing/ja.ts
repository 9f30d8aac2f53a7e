/** The Japanese texts of stage 11. */
import type { PartialTranslation } from '@weekend/protocol/language';
import type { en } from './en.ts';

export const ja: PartialTranslation<typeof en> = {
  scenes: {
    bytes: {
      before: '200 · 100 は 1 バイトに収まりません。あなたのファイルには、まだほかの計算方法がありません。',
      after: 'GF(256) では、200 · 100 はバイト {product} です。100 で割ると 200 に戻ります。',
    },
    polynomials: {
      before: '放物線の x = 0 に、秘密の 42 が隠れています。あなたのファイルは、まだそれを求められません。',
      after: '放物線の 3 点からは、秘密の 42 が求まります。2 点からは、誤った値 {two} になります。',
    },
    'split-and-combine': {
      before: 'あなたのファイルは、まだ秘密「test」を分けて復元できません。',
      after: 'あなたのファイルは「test」を 3 つのシェアに分け、そこから復元します。',
    },
    limits: {
      before: 'しきい値が 1 だと、どのシェアにも秘密がそのまま入っています。',
      after: 'しきい値が 1 だと、どのシェアも秘密そのものになります。あなたの `split` はこれを断ります。',
    },
    'perfect-secrecy': {
      before: '「test」の最初と最後の文字は同じです。どの 1 つのシェアからも、それがわかってしまいます。',
      after: '「test」の最初と最後の文字は同じですが、シェアからはわかりません。',
    },
  },
  prevents: {
    'prime-field': '余りが 1 つ誤っているだけで、エラーも出ずに別の秘密になります。',
    bytes: 'Vault と違う計算をすると、Vault のシェアから、エラーも出ずに誤った鍵ができます。',
    polynomials: '値が誤っていると、シェアから鍵を復元できません。',
    'split-and-combine': '分けた後に鍵は削除されるので、シェアが誤っていると鍵が二度と戻らないことがあります。',
    limits:
      'この規則がないと、正しい依頼が失敗するか、誤った依頼で秘密が漏れたり、失われたり、別の値になったりします。',
    'perfect-secrecy': 'この規則がないと、シェアが足りない泥棒にも、鍵の情報の一部がわかってしまいます。',
    refresh: '更新を誤ると、秘密が失われたり、盗まれたシェアを新しいシェアと組み合わせられたりします。',
    slip39: 'この規則がないと、ほかのプログラムが作ったシェアを復元できません。',
  },
};
