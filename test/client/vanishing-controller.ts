/** A proxy between a client and a controller that resets the connection, and is then silent for a while. */
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';

export class VanishingController {
  readonly #server: Server;
  readonly #controllerPort: number;
  readonly #relayed = new Set<Socket>();
  readonly #sockets = new Set<Socket>();
  /** Called with the first connection to the silent address; null: connections are relayed. */
  #tried: (() => void) | null = null;

  static async start(controllerPort: number): Promise<VanishingController> {
    const vanishing = new VanishingController(controllerPort);
    await new Promise<void>((resolve) => vanishing.#server.listen(0, '127.0.0.1', resolve));
    return vanishing;
  }

  private constructor(controllerPort: number) {
    this.#controllerPort = controllerPort;
    this.#server = createServer((socket) => this.#take(socket));
  }

  get address(): string {
    return `127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  /** Resets all connections. Resolves when the client has connected to the silent address. */
  vanish(): Promise<void> {
    return new Promise((resolve) => {
      this.#tried = resolve;
      for (const socket of this.#relayed) socket.resetAndDestroy();
      this.#relayed.clear();
    });
  }

  /** Ends the silence, and closes the connections that were made during it. */
  comeBack(): void {
    this.#tried = null;
    for (const socket of this.#sockets) socket.destroy();
  }

  close(): void {
    this.#server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  #take(socket: Socket): void {
    this.#sockets.add(socket);
    socket.on('error', () => {});
    socket.on('close', () => this.#sockets.delete(socket));
    if (this.#tried !== null) {
      this.#tried();
      return;
    }
    const controller = connect(this.#controllerPort, '127.0.0.1');
    controller.on('error', () => socket.destroy());
    socket.on('close', () => controller.destroy());
    this.#relayed.add(socket);
    socket.pipe(controller).pipe(socket);
  }
}
