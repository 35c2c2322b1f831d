/** A broker that gets no records, because its metadata has another history than the controllers' log. */
export interface OtherHistory {
  /** The id that it names. It need not be registered. */
  readonly brokerId: number;
  /** Only a Kafka broker keeps its copy of the metadata on disk. */
  readonly brokerKind: 'kafka' | 'native';
  /** The end of its copy. */
  readonly endOffset: number;
  /** The epoch of its last record. */
  readonly epoch: number;
}
