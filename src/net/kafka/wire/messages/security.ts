/** Requests about authentication and authorization. */

/** The first step of SASL. Never flexible, because nothing is known about the other side yet. */
export const SaslHandshake = {
  key: 17,
  versions: [0, 1],
  flexible: null,
  request: { mechanism: 'string' },
  response: { errorCode: 'int16', mechanisms: '[]string' },
} as const;

export const SaslAuthenticate = {
  key: 36,
  versions: [0, 2],
  flexible: 2,
  request: { authBytes: 'bytes' },
  response: {
    errorCode: 'int16',
    errorMessage: 'message?',
    authBytes: 'bytes',
    sessionLifetimeMs: 'int64 1+ = 0',
  },
} as const;

const ACL_FILTER = {
  resourceTypeFilter: 'int8',
  resourceNameFilter: 'string?',
  patternTypeFilter: 'int8 1+ = 3',
  principalFilter: 'string?',
  hostFilter: 'string?',
  operation: 'int8',
  permissionType: 'int8',
} as const;

export const DescribeAcls = {
  key: 29,
  versions: [0, 3],
  flexible: 2,
  request: ACL_FILTER,
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    errorMessage: 'message?',
    resources: [
      {
        resourceType: 'int8',
        resourceName: 'string',
        patternType: 'int8 1+ = 3',
        acls: [{ principal: 'string', host: 'string', operation: 'int8', permissionType: 'int8' }],
      },
    ],
  },
} as const;

export const CreateAcls = {
  key: 30,
  versions: [0, 3],
  flexible: 2,
  request: {
    creations: [
      {
        resourceType: 'int8',
        resourceName: 'string',
        resourcePatternType: 'int8 1+ = 3',
        principal: 'string',
        host: 'string',
        operation: 'int8',
        permissionType: 'int8',
      },
    ],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    results: [{ errorCode: 'int16', errorMessage: 'message?' }],
  },
} as const;

export const DeleteAcls = {
  key: 31,
  versions: [0, 3],
  flexible: 2,
  request: { filters: [ACL_FILTER] },
  response: {
    throttleTimeMs: 'int32 = 0',
    filterResults: [
      {
        errorCode: 'int16',
        errorMessage: 'message?',
        matchingAcls: [
          {
            errorCode: 'int16',
            errorMessage: 'message?',
            resourceType: 'int8',
            resourceName: 'string',
            patternType: 'int8 1+ = 3',
            principal: 'string',
            host: 'string',
            operation: 'int8',
            permissionType: 'int8',
          },
        ],
      },
    ],
  },
} as const;

export const DescribeUserScramCredentials = {
  key: 50,
  versions: [0, 0],
  flexible: 0,
  /** null: all users. */
  request: { users: ['?', [{ name: 'string' }]] },
  response: {
    throttleTimeMs: 'int32 = 0',
    errorCode: 'int16',
    errorMessage: 'message?',
    results: [
      {
        user: 'string',
        errorCode: 'int16',
        errorMessage: 'message?',
        credentialInfos: [{ mechanism: 'int8', iterations: 'int32' }],
      },
    ],
  },
} as const;

export const AlterUserScramCredentials = {
  key: 51,
  versions: [0, 0],
  flexible: 0,
  request: {
    deletions: [{ name: 'string', mechanism: 'int8' }],
    upsertions: [{ name: 'string', mechanism: 'int8', iterations: 'int32', salt: 'bytes', saltedPassword: 'bytes' }],
  },
  response: {
    throttleTimeMs: 'int32 = 0',
    results: [{ user: 'string', errorCode: 'int16', errorMessage: 'message?' }],
  },
} as const;

export const CreateDelegationToken = {
  key: 38,
  versions: [0, 3],
  flexible: 2,
  request: {
    ownerPrincipalType: 'string? 3+',
    ownerPrincipalName: 'string? 3+',
    renewers: [{ principalType: 'string', principalName: 'string' }],
    maxLifetimeMs: 'int64',
  },
  response: {
    errorCode: 'int16',
    principalType: 'string',
    principalName: 'string',
    tokenRequesterPrincipalType: 'string 3+',
    tokenRequesterPrincipalName: 'string 3+',
    issueTimestampMs: 'int64',
    expiryTimestampMs: 'timestamp',
    maxTimestampMs: 'timestamp',
    tokenId: 'string',
    hmac: 'bytes',
    throttleTimeMs: 'int32 = 0',
  },
} as const;

export const RenewDelegationToken = {
  key: 39,
  versions: [0, 2],
  flexible: 2,
  request: { hmac: 'bytes', renewPeriodMs: 'int64' },
  response: { errorCode: 'int16', expiryTimestampMs: 'timestamp', throttleTimeMs: 'int32 = 0' },
} as const;

export const ExpireDelegationToken = {
  key: 40,
  versions: [0, 2],
  flexible: 2,
  request: { hmac: 'bytes', expiryTimePeriodMs: 'int64' },
  response: { errorCode: 'int16', expiryTimestampMs: 'timestamp', throttleTimeMs: 'int32 = 0' },
} as const;
