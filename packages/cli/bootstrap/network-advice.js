// What to do if npm or pnpm cannot reach the registry. Both read the setting `https-proxy` of npm.
export const networkAdvice = {
  en: 'If you are offline, connect to the internet. Behind a proxy, run `npm config set https-proxy http://HOST:PORT` with its address. If you have left that network, run `npm config delete https-proxy`. Then run `npm start` again.',
  ja: 'オフラインの場合は、インターネットに接続してください。プロキシを使うネットワークでは、そのアドレスを指定して `npm config set https-proxy http://HOST:PORT` を実行してください。そのネットワークを離れた場合は、`npm config delete https-proxy` で設定を削除してください。その後、もう一度 `npm start` を実行してください。',
};
