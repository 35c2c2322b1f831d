/** Checks whether a start with the node's present directories would lose something (`../disks`). */
import { ACCEPTED_LOSSES } from '../../base/settings/accepted-risks.ts';
import type { DiskReview, NodeDisks } from '../disks/node-disks.ts';
import { blindFormatLoss, emptyText, MOUNT_IT } from '../maintenance/storage/missing-disk.ts';
import { type Finding, problem, warning } from './doctor-finding.ts';
import { type CheckRules, isDown } from './purposes.ts';

const CHECK = 'log-dirs';

export async function checkDisks(disks: NodeDisks, rules: CheckRules): Promise<readonly Finding[]> {
  const stock = await disks.stock();
  if (stock === null) return [];
  const empty = stock.present.flatMap(({ path, kind }) => (kind === 'empty' ? path : []));
  const isComplete = empty.length === 0 && !stock.lacksVoterLog;
  // The quorum may need this node's controller, and so may the command that mends a problem. The supervisor holds the
  // broker back instead, and also asks for a node that is new, whose own controller may be the only one.
  if (isDown(rules) && disks.broker.hasController && (isComplete || empty.length === stock.present.length)) {
    // Later, the replay would block the controller.
    if (stock.noted.length === 0 && isComplete) disks.ownPlacement();
    return [];
  }
  const review = await disks.review(stock);
  const refusals = review.objections.flatMap(({ kind, refuses, message }) => {
    if (!refuses) return [];
    return kind === 'cordon' || empty.length === 0 ? message : `${emptyText(empty)}, so ${message}`;
  });
  const problems = refusals.length > 0 ? refusals : blindFormatProblems(disks, review);
  const warnings = [
    ...(problems.length > 0 ? review.gaps : []),
    // The supervisor logs these.
    ...(isDown(rules) ? [] : review.objections.flatMap(({ refuses, message }) => (refuses ? [] : message))),
  ];
  return [
    ...warnings.map((message) => warning(CHECK, message)),
    ...problems.map((message) => problem(CHECK, message, 'STORAGE_STATE')),
  ];
}

function blindFormatProblems(disks: NodeDisks, { stock, facts, isBlind }: DiskReview): readonly string[] {
  if (!isBlind && !stock.lacksVoterLog) return [];
  const loss = blindFormatLoss(stock, disks.broker.logDirs, () => disks.ownPlacement());
  if (loss === null) return [];
  const ids = facts.gone.map(({ id }) => id);
  if (ids.length === 0) return [`${loss}. ${MOUNT_IT}`];
  if (ids.every((id) => facts.accepted.includes(id))) return [];
  return [
    `${loss}. ${MOUNT_IT}. To accept the loss, set ${ACCEPTED_LOSSES}=${[...new Set([...facts.accepted, ...ids])]}`,
  ];
}
