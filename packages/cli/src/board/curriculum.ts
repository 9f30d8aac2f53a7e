/** The stages, milestones and steps that the progress board shows. */

import { translateMilestone } from '@weekend/messages/milestones';
import type { Curriculum } from '@weekend/progress-board/server';
import { isGoingFurther } from '@weekend/workshop/main-path';
import { stages } from '@weekend/workshop/stages';
import { readTask } from '@weekend/workshop/task';

export const curriculum = (): Curriculum =>
  stages.map((stage) => ({
    stage: stage.name,
    title: stage.title,
    milestones: stage.milestones.map(({ id, title, rule }) => ({
      id,
      title: translateMilestone(stage.name, id, { title, rule }).title.replaceAll('`', ''),
      goingFurther: isGoingFurther(stage, id),
    })),
    steps: readTask(stage).steps.map(({ number, title, milestones }) => ({
      number,
      title: title.replaceAll('`', ''),
      milestones,
    })),
  }));
