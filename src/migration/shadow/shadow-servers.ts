/** Builds the gRPC server and the HTTP listener of a shadow or a stand-in. The owner opens and closes the ports. */

import { errorOf } from '../../base/error.ts';
import type { Log } from '../../base/log.ts';
import { BrokerQueries } from '../../brokers/broker-queries.ts';
import { controllerLogin } from '../../brokers/choose-login.ts';
import { requestFileConfigs } from '../../brokers/request-file-configs.ts';
import type { MetricsConfig, NodeConfig } from '../../config/config.ts';
import { FileMinimums } from '../../controller/configs/file-minimums.ts';
import type { ReadonlyState } from '../../metadata/readonly-state.ts';
import { RaftStreams } from '../../net/peer/raft-streams.ts';
import type { PrepareHandBack } from '../../schema/hand-back.ts';
import { minimumRequest, watchMinimums } from '../../server/brokers/file-value-watch.ts';
import type { KafkaFollowerKind } from '../../server/console/api.ts';
import type { ConsoleNode } from '../../server/console/console-node.ts';
import { createGrpcServer, type GrpcServer } from '../../server/grpc/server.ts';
import { consolePage } from '../../server/http/console-page.ts';
import { HttpListener } from '../../server/http/http-listener.ts';
import type { Route } from '../../server/http/http-route.ts';
import { probeRoutes, type Ready } from '../../server/http/probe-routes.ts';
import { expose } from '../../server/metrics/exposition.ts';
import { Histogram } from '../../server/metrics/histogram.ts';
import type { MBeanFeed } from '../../server/metrics/mbean-feed.ts';
import { RecentSamples, SAMPLE_INTERVAL_MS } from '../../server/metrics/recent-samples.ts';
import { shadowMetrics } from '../../server/metrics/shadow-metrics.ts';
import type { ControllerPorts, NodeMetadata } from '../../server/runtime/controller-ports.ts';
import { metricsRoute, namesOf } from '../../server/runtime/http-routes.ts';
import { busyMs } from '../../server/runtime/loop/loop-monitor.ts';
import { ownVersion } from '../../server/runtime/own-version.ts';
import { Readiness } from '../../server/runtime/readiness.ts';
import type { FollowedQuorum } from '../follower/ports.ts';
import type { KafkaLink } from '../kafka-link.ts';
import { FollowedView } from './followed-view.ts';
import { FollowerMeasures } from './follower-measures.ts';
import { shadowRoutes } from './shadow-routes.ts';
import { lacking, ShadowService } from './shadow-service.ts';
import { behindToken } from './shadow-token.ts';

const READINESS_CHECK_MS = 200;

export interface ShadowServersOptions {
  readonly quorum: FollowedQuorum;
  readonly link: KafkaLink;
  readonly config: NodeConfig;
  readonly ports: ControllerPorts;
  readonly log: Log;
  readonly program: KafkaFollowerKind;
  /** Makes the readiness of the whole node from that of the follower, for example with the node's broker. */
  readonly ready?: (own: Ready) => Ready;
  /** For a stand-in: the users who may log in until it has caught up, and its part in a rolling hand-back. */
  readonly standIn?: { state(): ReadonlyState; readonly prepareHandBack: PrepareHandBack };
  readonly mbeans?: MBeanFeed | undefined;
  /** More routes. They replace those with the same path. */
  readonly routes?: readonly Route[];
  /** For a shadow: what the console's API asks for, in place of a login. */
  readonly token?: string | null;
}

/** The routes check the token themselves. So metrics need none, and the console passes no password on to brokers. */
class ListenerWithoutLogins extends HttpListener {
  override take(...[socket, , , consoleRefusal]: Parameters<HttpListener['take']>): void {
    super.take(socket, null, null, consoleRefusal);
  }
}

export class ShadowServers {
  /** It refuses the requests of Quorate's controllers. */
  readonly grpc: GrpcServer;
  readonly http: HttpListener;
  readonly service: ShadowService;
  /** What decides who may connect. */
  readonly metadata: NodeMetadata;
  readonly #ports: ControllerPorts;
  readonly #view: FollowedView;
  /** Commits and flushes are not timed here, so the samples have no latencies. */
  readonly #recent = new RecentSamples(new Histogram(), new Histogram());
  readonly #measures: FollowerMeasures;
  readonly #mbeans: MBeanFeed | undefined;
  readonly #readiness: Readiness;
  readonly #ready: Ready;
  readonly #version = ownVersion();
  readonly #timers: readonly NodeJS.Timeout[];
  #settle: () => void = () => {};
  readonly #stopped = new Promise<void>((resolve) => {
    this.#settle = resolve;
  });

  constructor({
    quorum,
    link,
    config,
    ports,
    log,
    program,
    ready,
    standIn,
    mbeans,
    routes = [],
    token = null,
  }: ShadowServersOptions) {
    const view = new FollowedView(quorum, config, program);
    this.#ports = ports;
    this.#view = view;
    this.#measures = new FollowerMeasures(view);
    this.#mbeans = mbeans;
    view.watch(() => this.#publish());
    const fileMinimums = new FileMinimums();
    this.service = new ShadowService(view, link, fileMinimums);
    this.#readiness = new Readiness(view.leaderSilentMs);
    this.#ready = ready?.(this.#readiness) ?? this.#readiness;
    this.metadata = {
      state: () => (standIn === undefined || view.hasMetadata() ? view : standIn).state(),
      lag: () => view.lag(),
      voterAddresses: () => quorum.status().voters.map(({ address }) => address),
    };
    this.grpc = this.#grpcServer(log, standIn);
    this.http = new (token === null ? HttpListener : ListenerWithoutLogins)({
      node: { acls: () => this.metadata.state().acls, whyNotReady: () => this.#readiness.problem },
      routes: [
        ...routes,
        ...probeRoutes(this.#ready, this.#readiness),
        metricsRoute({ text: (compat) => this.#metricsText(compat ?? config.metrics.compat) }),
        ...shadowRoutes(this.#consoleNode(log), view, link),
        ...consolePage(),
      ].map((route) => (token === null ? route : behindToken(route, token))),
      names: namesOf(config),
      log,
    });
    this.#checkReadiness();
    // Kafka's controllers do not know the values in the brokers' files, so each follower of theirs asks by itself.
    const queries = new BrokerQueries(this.#stopped);
    const request = minimumRequest(requestFileConfigs(queries, (broker) => controllerLogin(broker, config)));
    const minimums = watchMinimums(fileMinimums, request, log);
    const learnMinimums = (): void => {
      if (view.hasMetadata()) minimums.update(view.state());
    };
    this.#timers = [
      setInterval(learnMinimums, READINESS_CHECK_MS).unref(),
      setInterval(() => this.#checkReadiness(), READINESS_CHECK_MS).unref(),
      setInterval(() => this.#sample(), SAMPLE_INTERVAL_MS).unref(),
    ];
  }

  /** The committed metadata; empty until the first records have arrived. */
  state(): ReadonlyState {
    return this.#view.state();
  }

  /** Whether it hears Kafka's leader and has caught up with it. */
  isReady(): boolean {
    return this.#readiness.problem === null;
  }

  /** Call this when the follower reports a change. */
  changed(): void {
    this.#view.update();
    this.#measures.countElections();
  }

  /** Ends all connections. */
  async close(): Promise<void> {
    for (const timer of this.#timers) clearInterval(timer);
    this.#settle();
    this.http.close();
    await this.grpc.close();
  }

  #grpcServer(log: Log, standIn: ShadowServersOptions['standIn']): GrpcServer {
    const view = this.#view;
    const ports = this.#ports;
    return createGrpcServer({
      service: this.service,
      electionHistory: () => {
        throw errorOf(lacking(view, 'history of elections'));
      },
      auditLog: () => {
        throw errorOf(lacking(view, 'audit log'));
      },
      prepareHandBack: standIn?.prepareHandBack,
      bounds: () => [...ports.budget.bounds(), ...this.http.bounds()],
      flushP99Ms: () => null,
      brokersWithNewerMetadata: () => [],
      // No driver is ever attached to these streams.
      raft: new RaftStreams(log),
      limits: { maxRequestBytes: view.config.limits.maxRequestBytes },
      authorizer: ports.authorizerOf(ports.first, this.metadata),
    });
  }

  #consoleNode(log: Log): ConsoleNode {
    const view = this.#view;
    return {
      config: view.config,
      followsKafkaAs: view.kind,
      driver: view,
      service: this.service,
      history: {
        changes: [],
        get count() {
          return view.leaderChanges;
        },
        watch: (changed) => view.watch(changed),
      },
      metrics: { survey: this.service.survey, samples: () => this.#recent.samples() },
      log,
      describe: this.grpc.describe,
      stopped: this.#stopped,
    };
  }

  #checkReadiness(): void {
    this.#view.update();
    this.#readiness.update(this.#view.status(), this.#view.inspect().msSinceLeader);
    this.grpc.setServing('', this.#ready.problem === null);
  }

  #sample(): void {
    this.#recent.take({ monotonicMs: performance.now(), wallMs: Date.now() }, this.#view.status().highWatermark);
    this.service.survey.look();
    this.#measures.sample();
    this.#publish();
  }

  #publish(): void {
    const [mbeans, { survey }] = [this.#mbeans, this.service];
    if (mbeans?.host.canSend())
      void survey.counted().then(() => mbeans.publish(this.#measures.scrape(survey.counts())));
  }

  async #metricsText(compat: MetricsConfig['compat']): Promise<string> {
    const view = this.#view;
    await this.service.survey.counted();
    const hasKafkaNames = compat === 'strimzi' && !this.#mbeans?.host.servesStrimziNames();
    return expose(shadowMetrics(view.hasMetadata(), hasKafkaNames), {
      ...this.#measures.scrape(this.service.survey.counts()),
      kind: view.kind,
      msSinceLeader: view.inspect().msSinceLeader,
      failedDirectories: this.service.survey.failedDirectories(),
      bounds: this.grpc.bounds(),
      certificates: this.#ports.certificates,
      busyMs: busyMs(),
      version: this.#version,
    });
  }
}
