import { X509Certificate } from 'node:crypto'
import { createRequire } from 'node:module'
import { expect, onTestFinished, test, vi } from 'vitest'
import { findEndpointProblem, sendRequest } from '#platform'
import { type MockProvider, startMockAliyun, startMockMas, startMockTencent } from '../../../test/services/smsProviders.ts'
import { signAliyun } from './providers/aliyun.ts'
import { signTencent } from './providers/tencent.ts'

// Both SDKs are CommonJS.
const require = createRequire(import.meta.url)
type Client = new (config: object) => Record<'sendSms' | 'SendSms', (request: object) => Promise<unknown>>

async function running(starting: Promise<MockProvider>) {
  const mock = await starting
  onTestFinished(() => mock.close())
  const { account = '', secret, endpoint, signature } = mock.settings
  return { mock, account, secret, signature, url: new URL(endpoint) }
}

test('the Aliyun signature equals that of the official SDK, which the mock server accepts', async () => {
  const { mock, account, secret, signature, url } = await running(startMockAliyun())
  const sdk = require('@alicloud/dysmsapi20170525') as { default: Client; SendSmsRequest: new (fields: object) => object }
  const client = new sdk.default({ accessKeyId: account, accessKeySecret: secret, endpoint: url.host, protocol: 'http' })
  const fields = { phoneNumbers: '19800000001', signName: signature, templateCode: 'SMS_1002', templateParam: '{"count":"1 (*!~)"}' }
  await client.sendSms(new sdk.SendSmsRequest(fields))
  const { headers, url: called } = mock.requests[0] ?? expect.unreachable()
  const names = /SignedHeaders=([^,]*)/.exec(headers['authorization'] ?? '')?.[1]?.split(';') ?? []
  const signed = Object.fromEntries(names.map((name) => [name, headers[name] ?? '']))
  expect(signAliyun({ account, secret }, Object.fromEntries(called.searchParams), signed)).toBe(headers['authorization'])
  expect(mock.messages).toHaveLength(1)
})

test('the Tencent signature equals that of the official SDK, which the mock server accepts', async () => {
  // The SDK would send even a loopback request to a proxy.
  vi.stubEnv('http_proxy', undefined)
  onTestFinished(() => void vi.unstubAllEnvs())
  const { mock, account, secret, signature, url } = await running(startMockTencent())
  const sdk = require('tencentcloud-sdk-nodejs-sms') as { sms: { v20210111: { Client: Client } } }
  const profile = { httpProfile: { endpoint: url.host, protocol: 'http://' } }
  const client = new sdk.sms.v20210111.Client({ credential: { secretId: account, secretKey: secret }, region: 'ap-guangzhou', profile })
  await client.SendSms({
    PhoneNumberSet: ['+8619800000001'],
    SmsSdkAppId: '1',
    SignName: signature,
    TemplateId: '2001',
    TemplateParamSet: ['123456'],
  })
  const { headers, body } = mock.requests[0] ?? expect.unreachable()
  // The SDK takes the service name from the first label of the host.
  const request = { host: url.hostname, service: '127', timestamp: Number(headers['x-tc-timestamp']), body }
  expect(signTencent({ account, secret }, request)).toBe(headers['authorization'])
  expect(mock.messages).toHaveLength(1)
})

/** A self-signed certificate for the loopback server of the tests. Its key protects nothing. */
const certificate = {
  key: `-----BEGIN PRIVATE KEY-----
MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgqgkjvtfgfiwZWxJw
wxXSrTJ9eySsXXDxhfBaSmr9TcehRANCAARjMmIKy9QxgTJWgSaGuNcSsuhMpcRs
HKlo4ieINKoNxTbxW9W+Lpmf6EgyzlZO88aIElIcz0LbIqYC8yuoaX1T
-----END PRIVATE KEY-----`,
  cert: `-----BEGIN CERTIFICATE-----
MIIBfjCCASOgAwIBAgIUE9NYj5ndggwfjG2LPQxA9nXxIoswCgYIKoZIzj0EAwIw
EzERMA8GA1UEAwwIc21zLXRlc3QwIBcNMjYxMjI4MDIwMjEzWhgPMjEyNjEyMDQw
MjAyMTNaMBMxETAPBgNVBAMMCHNtcy10ZXN0MFkwEwYHKoZIzj0CAQYIKoZIzj0D
AQcDQgAEYzJiCsvUMYEyVoEmhrjXErLoTKXEbBypaOIniDSqDcU28VvVvi6Zn+hI
Ms5WTvPGiBJSHM9C2yKmAvMrqGl9U6NTMFEwHQYDVR0OBBYEFNW6/NJc40SVO5Km
GY2Jf5M4gaRgMB8GA1UdIwQYMBaAFNW6/NJc40SVO5KmGY2Jf5M4gaRgMA8GA1Ud
EwEB/wQFMAMBAf8wCgYIKoZIzj0EAwIDSQAwRgIhAJ3TylE0d/lGClp5DeTdJsJ4
FfHj9tecfMbg2Zvn9+07AiEA6xpm5CUWFquN7WtD+Fi/fxCh+J4UvA9G33GflL1J
tvg=
-----END CERTIFICATE-----`,
}

test('a certificate that no authority signed is accepted only by its fingerprint, and nothing is sent before that', async () => {
  const { mock, url } = await running(startMockMas(certificate))
  mock.override = (response) => response.end('hello')
  const send = (pin: string) => sendRequest({ url, headers: {}, body: 'x' }, { certificateSha256: pin, timeoutMs: 20_000 })
  for (const pin of ['', 'ab'.repeat(32)]) await expect(send(pin)).rejects.toMatchObject({ reason: 'certificate' })
  expect(mock.requests).toEqual([])
  expect(await send(new X509Certificate(certificate.cert).fingerprint256.toLowerCase())).toMatchObject({ status: 200, body: 'hello' })
})

// Only the text is judged here; no connection is made.
test.each([
  ['https://sms.example', true],
  ['http://127.0.0.1:8080/send', true],
  ['http://10.1.2.3:1992', true],
  ['http://sms.example', false],
  ['http://203.0.113.7', false],
  ['https://169.254.1.1', false],
  ['https://[fe80::1]', false],
  ['https://[::ffff:169.254.1.1]', false],
  ['https://user:word@sms.example', false],
  ['ftp://sms.example', false],
  ['sms.example', false],
])('the endpoint %s is allowed: %s', (address, isAllowed) => {
  expect(findEndpointProblem(address) === undefined).toBe(isAllowed)
})
