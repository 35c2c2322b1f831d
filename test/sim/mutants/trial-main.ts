/** The process that answers one question (see `trial.ts`). The question is a JSON argument on the command line. */
import { type KillRequest, type ReachRequest, runKillTrial, runReachTrial } from './trial.ts';

const request = JSON.parse(process.argv[2] ?? '') as KillRequest | ReachRequest;
process.stdout.write(JSON.stringify(request.kind === 'kill' ? runKillTrial(request) : runReachTrial(request)));
