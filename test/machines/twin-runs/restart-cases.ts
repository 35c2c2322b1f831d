/** Rolling restarts and upgrades. On Kafka's controllers, an operator stops and starts the nodes by hand. */
import type { Case, Procedure } from './cases.ts';
import {
  breakFile,
  changeSetting,
  failStart,
  installNewKafka,
  killController,
  killControllerByHand,
  restartByHand,
  upgradeKafka,
  upgradeQuorate,
} from './restart-procedures.ts';

const restartFirst: Procedure = (stage) => restartByHand({ ...stage, order: stage.order.slice(0, 1) });

const upgradeByHand: Procedure = async (stage) => {
  await installNewKafka(stage);
  await restartByHand(stage);
};

export const RESTART_CASES: readonly Case[] = [
  rolling('setting', 'a rolling restart applies a static setting', changeSetting, restartByHand),
  {
    ...rolling(
      'quorate-upgrade',
      'a rolling restart upgrades the last release of Quorate',
      upgradeQuorate,
      restartByHand,
    ),
    outdated: 'quorate',
  },
  { ...rolling('kafka-upgrade', 'a rolling restart upgrades Kafka', upgradeKafka, upgradeByHand), outdated: 'kafka' },
  rolling('broken-file', 'a rolling restart meets a broken file on the second node', breakFile, restartFirst),
  rolling('failed-start', 'a rolling restart meets a broker that does not start', failStart, restartFirst),
  rolling(
    'killed-controller',
    "the active controller's node is killed in a rolling restart",
    killController,
    killControllerByHand,
  ),
];

function rolling(name: string, title: string, quorate: Procedure, kafka: Procedure): Case {
  return { name, title, lengthMs: 0, procedure: { quorate, kafka } };
}
