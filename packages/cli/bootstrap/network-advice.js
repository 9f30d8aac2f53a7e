// What to do if npm or pnpm cannot reach the registry. Both read the setting `https-proxy` of npm.
export const networkAdvice = {
  en: 'If you are offline, connect to the internet. Behind a proxy, run `npm config set https-proxy http://HOST:PORT` with its address. Then run `npm start` again.',
  ja: 'オフラインの場合は、インターネットに接続してください。プロキシを使うネットワークでは、そのアドレスを指定して `npm config set https-proxy http://HOST:PORT` を実行してください。その後、もう一度 `npm start` を実行してください。',
};
