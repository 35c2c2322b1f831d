/** The driver calls back within its own turn, where an exception would stop the controller. */
import type { FollowSink, ReplyParts, ServiceForClients } from '../../engine/driver/ports.ts';
import type { Containment } from '../../net/budget/containment.ts';

/** The service for one connection. An exception in one of its callbacks ends only that connection. */
export interface ContainedService extends ServiceForClients {
  readonly containment: Containment;
}

export function containedService(service: ServiceForClients, containment: Containment): ContainedService {
  const partsOf = (parts: ReplyParts): ReplyParts => ({
    begin: () => containment.run(() => parts.begin()),
    add: (part) => containment.run(() => parts.add(part)),
  });
  const sinkOf = (sink: FollowSink): FollowSink => ({
    snapshotBegin: (...args) => containment.run(() => sink.snapshotBegin(...args)) ?? false,
    snapshotChunk: (bytes) => containment.run(() => sink.snapshotChunk(bytes)) ?? false,
    snapshotEnd: () => containment.run(() => sink.snapshotEnd()) ?? false,
    batches: (...args) => containment.run(() => sink.batches(...args)) ?? false,
    failed: (failure) => containment.run(() => sink.failed(failure)),
  });
  return {
    containment,
    submit: (command, done, sender, parts) =>
      service.submit(command, containment.around(done), sender, parts && partsOf(parts)),
    describeQuorum: (done, ...rest) => service.describeQuorum(containment.around(done), ...rest),
    changeVoters: (change, dryRun, done, sender) =>
      service.changeVoters(change, dryRun, containment.around(done), sender),
    transferLeadership: (to, dryRun, done, sender) =>
      service.transferLeadership(to, dryRun, containment.around(done), sender),
    follow: (request, sink) => service.follow(request, sinkOf(sink)),
    noteEvidence: (evidence) => service.noteEvidence(evidence),
    status: () => service.status(),
    finalizedFeatures: () => service.finalizedFeatures(),
  };
}
