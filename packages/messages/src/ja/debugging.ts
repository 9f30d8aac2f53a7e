/** The Japanese texts about executed lines, debugging and the speed of grading. */
export const debuggingWords = {
  'computer-too-busy':
    '{stage} を採点できません：コンピューターの負荷が高く、テストに CPU 時間がほとんど割り当てられませんでした。コードの正誤とは関係ありません。ほかのプログラムを終了して、もう一度採点してください。',
} as const;
