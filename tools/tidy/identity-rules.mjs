// Keeps the reading of certificates in a few files, so that a client's identity is made only once.
import { findInCode, isInside } from './source.mjs';

/** @typedef {import('./source.mjs').Source} Source */

const IDENTITY = 'src/net/port/client-identity.ts';
/** They serve clients, and get each one's identity with its connection. */
const SERVING = ['src/server', 'src/migration/listener', 'src/net/peer', 'src/net/port'];

/** @type {readonly { pattern: RegExp, within: readonly string[], except: readonly string[], advice: string }[]} */
const RULES = [
  {
    pattern: /\bnew X509Certificate\(/g,
    within: ['src'],
    except: ['src/net/tls/read-certificates.ts'],
    advice: 'it can return another certificate than the bytes are; use read-certificates.ts',
  },
  {
    pattern: /\.(getPeerCertificate|getPeerX509Certificate|getAuthContext|toLegacyObject)\b/g,
    within: ['src'],
    except: ['src/net/tls/peer-certificate.ts'],
    advice: "it can end the process for a peer's certificate; use peer-certificate.ts",
  },
  {
    pattern: /\b(checkPeer|peerCertificateOf|acceptedChain|takePresentedChain)\(|\.authorized\b/g,
    within: SERVING,
    except: [IDENTITY],
    advice: `only ${IDENTITY} asks a socket who its client is; use the connection's identity`,
  },
  {
    pattern: /\.(get|has|set)\((\w+\.)*(getPeer\(\)|clientOf\(|remoteAddress|peer\b)/g,
    within: SERVING,
    except: [],
    advice: 'two connections can have the same address and port; keep this with the connection',
  },
];

/** @param {Source} source */
export function strayIdentities(source) {
  return RULES.filter(({ within, except }) => isInside(source.file, within) && !except.includes(source.file)).flatMap(
    ({ pattern, advice }) => findInCode(source, pattern, (found) => `${found}: ${advice}`),
  );
}
