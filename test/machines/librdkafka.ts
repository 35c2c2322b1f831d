/** Finds the Python that runs librdkafka's clients. */
import { tryCommand } from './command.ts';

export const PYTHON: string = process.env.QUORATE_BENCH_PYTHON ?? 'python3';

/** Why librdkafka's clients cannot run; null: they can. */
export function librdkafkaProblem(): string | null {
  if (tryCommand([PYTHON, '-c', 'import confluent_kafka']).isOk) return null;
  return `${PYTHON} cannot import confluent_kafka. Run "pip install confluent-kafka", or set QUORATE_BENCH_PYTHON`;
}
