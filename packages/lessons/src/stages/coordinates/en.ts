/** The English texts of stage 10: what each scene shows, and what each rule prevents. */

export const en = {
  scenes: {
    distance: {
      before: 'Two members are 100 ms apart on the map, each with a height of 5 ms. Your file has no estimate.',
      after: 'Two members are 100 ms apart on the map, each with a height of 5 ms. Your estimate is 110 ms.',
    },
    spring: {
      before: 'A force of 20 ms pulls at a member, but it does not move.',
      after: 'A force of 20 ms pulls a member from 100 ms away to 80 ms away.',
    },
    'random-direction': {
      before: 'Two new members are at the same point. A push makes the position `NaN`.',
      after: 'Two new members are at the same point. A push of 20 ms separates them.',
    },
    confidence: {
      before: 'Twenty cloud regions ping each other, but all stay at one point.',
      after: 'Twenty cloud regions ping each other 1,000 times, and your map takes shape.',
    },
    'invalid-data': {
      before: 'A broken member sends `NaN`, and your member’s position becomes `NaN` too.',
      after: 'A broken member sends `NaN`, and your member stays where it is.',
    },
    'latency-filter': {
      before: 'After three pings of 100 ms, one takes 2 s. It moves your member by {moved} ms.',
      after: 'After three pings of 100 ms, one takes 2 s. Your member ignores it.',
    },
    adjustment: {
      before: 'Twenty cloud regions find their positions, but all their adjustments stay at 0.',
      after:
        'Tokyo and Montréal never ping each other. The map predicts {predicted} ms, and the true time is {actual} ms. The median error of such pairs is {percent} %, with adjustments of up to {adjustment} ms.',
    },
  },
  prevents: {
    distance: 'With wrong estimates, requests go to a distant server instead of the nearest one.',
    spring: 'Members that move the wrong way make the map worse with every ping.',
    'random-direction': 'All members start at one point, so they would stay there, or on one line.',
    height: 'Without a correct height, a member with a slow link may have no place that fits its round-trip times.',
    confidence: 'If a move or its weight is wrong, members pull each other away from their correct places.',
    'invalid-data': 'One invalid value, such as `NaN`, can spread with each ping to the coordinates of all members.',
    'latency-filter':
      'Without this rule, one slow ping can move a member far from its correct place, or the member notices a changed route late.',
    adjustment: 'Without this rule, the estimates for a member can stay too long, or too short, on average.',
    'cloud-regions': 'An inaccurate map sends requests to the wrong region.',
  },
};
