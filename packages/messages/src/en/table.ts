/** The texts of `weekend cluster join` in English. */

export const tableWords = {
  'help-cluster-join': 'Runs your files as one node of your table’s cluster, in a class with a board',
  'arg-table': 'The number of your table',
  'do-join-table': 'join the table',
  'seat-no-board':
    'Cannot join a table: you have not joined a board. Run the "join" command that your mentor shows. To run a cluster alone, use "{command}".',
  'seat-refused': 'Cannot join table {table}: {why}',
  'seat-not-joined': 'the board does not know you. Run the "join" command that your mentor shows.',
  'seat-full': 'it has {count} students already. Choose another table.',
  'seat-replaced':
    'a copy of your folder has joined with the same key. Run "{leave}" in one of the two folders, and join the board again there.',
  'seat-earlier-release': 'the board is from an earlier release. Ask your mentor to update it.',
  'seat-other-release': 'the board is from another release. Ask your mentor which release to use.',
  'seat-twice': 'this command is already running in another terminal. Press Ctrl-C there.',
  'seat-sends':
    'Your name, your node’s messages and role, and the lines that you type go through the board without encryption. The projector shows your lines. No code is sent. Press Ctrl-C to leave.',
  'seat-own-file': 'your file',
  'seat-not-passed': 'reference solution: your file has not passed {milestone} yet',
  'seat-changed': 'reference solution: your file has changed. Run "{command}"',
  'seat-waiting': 'Waiting for your mentor to start table {table}.',
  'seat-late': 'Table {table} runs without you. Ask your mentor to start it again.',
  'seat-disconnected': 'The board at {host} does not respond. Trying again.',
  'seat-connected': 'Connected to the table.',
  'seat-cut': 'Your mentor has cut you off from the table.',
  'seat-started': 'Table {table} has started: {names}.',
  'seat-type': 'Type a line and press Enter to write it. Your node’s API: {url}',
  'seat-leader': 'Term {term}: your node is the leader.',
  'seat-follower': 'Term {term}: your node follows {name}.',
  'seat-no-leader': 'Your node knows no leader. An election needs {majority} of the {count} nodes.',
  'seat-applied': 'Your node applied: {line}',
  'seat-saved': 'A majority has saved your line.',
  'seat-unconfirmed': 'No majority has confirmed your line. It may still be written later.',
  'seat-no-node': 'Your line was not sent, because your node is not running.',
  'seat-crashed':
    'Your node has crashed. The cause can also be a wrong message from another node. To start your node again, press Ctrl-C and repeat the command.',
  'seat-lost-data': 'Your node has lost its data, so it can no longer vote. Ask your mentor to start the table again.',
  'seat-left': 'You left the table. To return with your log, repeat the command.',
  'seat-offer': 'In class, run one cluster with the others at your table. Use its number:',
} as const;
