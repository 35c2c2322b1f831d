/** The gRPC options for connections to a broker. They make a client reconnect quickly after the broker restarts. */
import type { ChannelOptions } from '@grpc/grpc-js';

const MAX_MESSAGE_BYTES = 64 * 1024 * 1024;

export const CLIENT_CHANNEL_OPTIONS: ChannelOptions = {
  'grpc.max_receive_message_length': MAX_MESSAGE_BYTES,
  'grpc.max_send_message_length': MAX_MESSAGE_BYTES,
  'grpc.initial_reconnect_backoff_ms': 50,
  'grpc.min_reconnect_backoff_ms': 50,
  'grpc.max_reconnect_backoff_ms': 500,
  // Brokers are reached directly; a proxy in the environment is for the web.
  'grpc.enable_http_proxy': 0,
  // Only the caller knows whether a request may be sent twice.
  'grpc.enable_retries': 0,
};

/** Requests are limited to 16 MiB, which is less than responses to followers. */
export const SERVER_CHANNEL_OPTIONS: ChannelOptions = {
  'grpc.max_receive_message_length': 16 * 1024 * 1024,
  'grpc.max_send_message_length': MAX_MESSAGE_BYTES,
};
