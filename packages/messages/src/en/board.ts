/** The texts of `class board`, `join` and `leave`. */

export const boardWords = {
  'board-open': 'The board is open.',
  'board-students': 'Students can join with',
  'board-mentor': 'Your page (do not share this link)',
  'board-lan': 'Press Ctrl-C to close the board.',
  'board-alone':
    'Only this machine can reach the board. Use --lan to open it to the local network. Press Ctrl-C to close it.',
  'board-running': 'Cannot open a second board: the board of this folder is already running.',
  'board-closed': 'The board is closed. Its data is saved.',
  'board-joined':
    'You joined the board as {name}. Your mentor sees your step, your time on it, your passed milestones and skipped stages, and whether your file loads, crashes or breaks a rule. No code and no answers are sent. If you join a table later, your node’s role, its messages and the lines that you type are sent too. To stop sharing your progress, run "{command}".',
  'board-left': 'You left the board. Your progress is no longer sent.',
  'board-none': 'You have not joined a board.',
  'board-not-updated': 'The board was not updated: {why}. To stop sharing your progress, run "{command}".',
  'board-copied':
    'This folder cannot use the board, because it was copied or moved after {name} joined. To use the board, run the "join" command that your mentor shows, with your own name. To work without the board, run "{command}".',
  'board-silent':
    'The board does not respond, so it does not show your latest grade yet. If it has a new address, run the "join" command that your mentor shows. If your class is over, run "{command}".',
} as const;
