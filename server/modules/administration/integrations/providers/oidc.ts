/** OpenID Connect: the authorization code flow with PKCE, state and nonce. */
import type { ClientAuth, ClientError, Configuration, CustomFetch, ServerMetadata } from 'openid-client'
import { findEndpointProblem, TransportError, loadOpenidClient } from '#platform'
import { requireCode } from './jsonApi.ts'
import { type Attempt, type Connection, type Provider, ProviderError } from './provider.ts'

/** Sends the library's requests through our transport. The addresses come from the provider's metadata, so each is checked. */
const fetchThrough =
  (connection: Connection): CustomFetch =>
  async (address, { method, headers, body }) => {
    const url = new URL(address)
    if (findEndpointProblem(url.origin) !== undefined) throw new TransportError('endpoint')
    const response = await connection.request({ method, url, headers, body: body instanceof URLSearchParams ? body.toString() : '' })
    if (response.status !== 200 && (response.status < 400 || response.status >= 500))
      throw new ProviderError(response.status >= 500 ? 'providerBusy' : 'endpoint', `HTTP_${response.status}`)
    return new Response(response.body, { status: response.status, headers: { 'content-type': response.headers['content-type'] ?? '' } })
  }

/** The library's errors can quote tokens, so only their kind is kept. */
function translateError(error: unknown, fallback: ProviderError['reason']): Error {
  const client = loadOpenidClient()
  const own = [error, (error as Error).cause].find((each) => each instanceof TransportError || each instanceof ProviderError)
  if (own !== undefined) return own
  if (error instanceof client.ResponseBodyError)
    return new ProviderError(error.error === 'invalid_grant' ? 'authorization' : 'credentials', error.error)
  return new ProviderError(fallback, error instanceof client.ClientError ? error.code : '')
}

const clockToleranceSeconds = 120

/** Applies our transport. `findEndpointProblem` allows plain HTTP only to loopback and private addresses. */
function configure(connection: Connection, server: ServerMetadata, authenticate?: ClientAuth): Configuration {
  const client = loadOpenidClient()
  const { apiUrl, clientId } = connection.settings
  const configuration = new client.Configuration(server, clientId, { [client.clockTolerance]: clockToleranceSeconds }, authenticate)
  configuration[client.customFetch] = fetchThrough(connection)
  if (/^http:/i.test(apiUrl)) client.allowInsecureRequests(configuration)
  return configuration
}

async function discover(connection: Connection, issuer = connection.settings.apiUrl): Promise<ServerMetadata> {
  const client = loadOpenidClient()
  const options = { [client.customFetch]: fetchThrough(connection), execute: /^http:/i.test(issuer) ? [client.allowInsecureRequests] : [] }
  try {
    const server = (await client.discovery(new URL(issuer), connection.settings.clientId, undefined, undefined, options)).serverMetadata()
    if (!/^https?:\/\//i.test(server.authorization_endpoint ?? '')) throw new ProviderError('endpoint')
    return server
  } catch (error) {
    // The issuer must match exactly, and a pasted address often has one slash too many.
    if (issuer.endsWith('/') && (error as ClientError).code === 'OAUTH_JSON_ATTRIBUTE_COMPARISON_FAILED')
      return discover(connection, issuer.slice(0, -1))
    throw translateError(error, 'endpoint')
  }
}

/**
 * Exchanges the code. The ID token comes straight from the token endpoint, so its signature is not checked (OpenID Connect Core 3.1.3.7).
 * A client may be registered for either way of sending its secret, so the other one is tried after a refusal.
 */
async function exchangeCode(
  connection: Connection,
  { redirectUri, state, nonce, codeVerifier }: Attempt,
  code: string,
  server: ServerMetadata,
): Promise<string | undefined> {
  const url = new URL(`${redirectUri}?${new URLSearchParams({ code, state, iss: server.issuer }).toString()}`)
  const client = loadOpenidClient()
  const checks = { expectedState: state, expectedNonce: nonce, pkceCodeVerifier: codeVerifier, idTokenExpected: true }
  const grant = (method: (secret: string) => ClientAuth) =>
    client.authorizationCodeGrant(configure(connection, server, method(connection.settings.secret)), url, checks)
  // The form post comes first, because many providers do not decode Basic credentials as the standard demands.
  const [first, second] = server.token_endpoint_auth_methods_supported?.includes('client_secret_post')
    ? [client.ClientSecretPost, client.ClientSecretBasic]
    : [client.ClientSecretBasic, client.ClientSecretPost]
  const tokens = await grant(first)
    .catch((error: unknown) =>
      error instanceof client.ResponseBodyError && error.error !== 'invalid_grant' ? grant(second) : Promise.reject(error as Error),
    )
    .catch((error: unknown) => Promise.reject(translateError(error, 'idToken')))
  return tokens.claims()?.sub
}

export const oidc: Provider = {
  required: ['apiUrl'],
  check: (connection) => discover(connection),
  async authorizationUrl(connection, { redirectUri, state, nonce, codeVerifier }) {
    const configuration = configure(connection, await discover(connection))
    const client = loadOpenidClient()
    const challenge = { code_challenge: await client.calculatePKCECodeChallenge(codeVerifier), code_challenge_method: 'S256' }
    try {
      return client.buildAuthorizationUrl(configuration, { redirect_uri: redirectUri, scope: 'openid', state, nonce, ...challenge }).href
    } catch (error) {
      throw translateError(error, 'endpoint')
    }
  },
  async identify(connection, attempt, query) {
    // The user controls the query, so nothing in it may count as a fault of the settings.
    const error = query.get('error')
    if (error !== null) throw new ProviderError(error === 'access_denied' ? 'authorization' : 'rejected', error)
    const [code, server] = [requireCode(query), await discover(connection)]
    if ((query.get('iss') ?? server.issuer) !== server.issuer) throw new ProviderError('authorization')
    const subject = await exchangeCode(connection, attempt, code, server)
    if (subject === undefined) throw new ProviderError('idToken')
    return subject
  },
}
