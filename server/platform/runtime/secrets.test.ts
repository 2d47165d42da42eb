/** Keys: data decrypts after rotation, altered data is rejected, and errors never quote the key file. */
import { createHmac, createPublicKey, generateKeyPairSync, sign, verify } from 'node:crypto'
import { mkdtempSync, statSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { type KeyFile, newKey, newKeys, type Purpose, purposes, readSecrets, Secrets } from '#platform'

const file = newKeys()
/** The key file with a second key for one purpose. */
const withRotatedKey = (purpose: Purpose): KeyFile => ({ ...file, [purpose]: { ...file[purpose], '2': newKey() } })
const createTempFolder = () => mkdtempSync(join(tmpdir(), 'yigongli-keys-'))

/** The message of the error that `work` throws. */
function errorMessageOf(work: () => unknown): string {
  try {
    work()
    return ''
  } catch (error) {
    return (error as Error).message
  }
}

describe('encryption', () => {
  test('gives a different ciphertext each time and decrypts to the original', () => {
    const secrets = new Secrets(file)
    const [a, b] = [secrets.seal('530000190001010002'), secrets.seal('530000190001010002')]
    expect(a.equals(b)).toBe(false)
    expect(a.toString('latin1')).not.toContain('530000')
    expect(secrets.open(a)).toBe('530000190001010002')
    expect(secrets.open(secrets.seal('金水河·𠮷'))).toBe('金水河·𠮷')
    expect(secrets.open(secrets.seal(''))).toBe('')
  })

  test('uses the new key after rotation and still decrypts old data', () => {
    const before = new Secrets(file).seal('old')
    const rotated = new Secrets(withRotatedKey('seal'))
    const after = rotated.seal('new')
    expect([before[0], after[0]]).toEqual([1, 2])
    expect([rotated.open(before), rotated.open(after)]).toEqual(['old', 'new'])
    expect(() => new Secrets(file).open(after)).toThrow('data key 2 is missing')
  })

  const refused = /unable to authenticate|is missing|Invalid|tag/

  test('rejects ciphertext that is truncated or altered in any byte', () => {
    const secrets = new Secrets(withRotatedKey('seal'))
    const sealed = secrets.seal('19900001111')
    for (let i = 0; i < sealed.length; i += 1) {
      const altered = Buffer.from(sealed)
      altered[i] = (altered[i] ?? 0) ^ 1
      expect(() => secrets.open(altered), `byte ${i}`).toThrow(refused)
    }
    // Node takes an authentication tag of four bytes unless told otherwise.
    for (let length = 0; length < sealed.length; length += 1)
      expect(() => secrets.open(sealed.subarray(0, length)), `${length} bytes`).toThrow(refused)
  })
})

test('key pairs are deterministic, differ by purpose and remain after rotation', () => {
  const [once, again] = [new Secrets(file), new Secrets({ ...withRotatedKey('package'), receipt: withRotatedKey('receipt').receipt })]
  const [package1] = once.packages
  const [receipt1] = once.receipts
  expect(new Secrets(file).packages[0]?.publicKey).toEqual(package1?.publicKey)
  expect(again.packages.map((pair) => pair.publicKey.kid).at(-1)).toBe(package1?.publicKey.kid)
  const kids = [...again.packages, ...again.receipts].map((pair) => pair.publicKey.kid)
  expect(new Set([...kids, receipt1?.publicKey.kid]).size).toBe(4)
  const { privateKey, publicKey } = again.receipts[0] ?? expect.fail('no pair')
  const content = Buffer.from('收到')
  const signature = sign('sha256', content, privateKey)
  expect(verify('sha256', content, createPublicKey({ key: { ...publicKey }, format: 'jwk' }), signature)).toBe(true)
})

test('a lookup hash depends on text, kind and key, and is still found after rotation', () => {
  const [secrets, after] = [new Secrets(file), new Secrets(withRotatedKey('find'))]
  const storedHash = secrets.lookup('phone', '19900001111')
  expect(secrets.lookup('phone', '19900001111').equals(storedHash)).toBe(true)
  expect(secrets.lookup('identity', '19900001111').equals(storedHash)).toBe(false)
  expect(new Secrets(newKeys()).lookup('phone', '19900001111').equals(storedHash)).toBe(false)
  expect(after.lookup('phone', '19900001111').equals(storedHash)).toBe(false)
  expect(after.lookups('phone', '19900001111').map((hash) => hash.equals(storedHash))).toEqual([false, true])
})

test('a signature verifies with the newest signer, and older signers are kept', () => {
  const [former] = new Secrets(file).signers
  const secrets = new Secrets(withRotatedKey('sign'))
  const { signature, publicKey } = secrets.sign(Buffer.from('stated'))
  expect(secrets.signers).toEqual([publicKey, former])
  expect(verify(null, Buffer.from('stated'), publicKey, signature)).toBe(true)
  expect(verify(null, Buffer.from('other'), publicKey, signature)).toBe(false)
})

test('each key affects only its own purpose', () => {
  const all = new Secrets(file)
  for (const purpose of Object.keys(purposes) as Purpose[]) {
    const other = new Secrets({ ...newKeys(), [purpose]: file[purpose] })
    const same = [
      other.lookup('a', 'b').equals(all.lookup('a', 'b')) && 'find',
      other.passing('a', 'b').equals(all.passing('a', 'b')) && 'code',
      other.signers[0] === all.signers[0] && 'sign',
      ...(['certifiers', 'certificates', 'packages', 'receipts', 'push'] as const).map(
        (pairs) => other[pairs][0]?.publicKey.kid === all[pairs][0]?.publicKey.kid && pairs,
      ),
    ].filter((name) => name !== false)
    expect(same.length, purpose).toBe(purpose === 'seal' ? 0 : 1)
  }
})

describe('the key file', () => {
  test('is created once with owner-only access and then reused', () => {
    const dataDir = createTempFolder()
    const sealed = readSecrets(undefined, dataDir).seal('text')
    expect(statSync(join(dataDir, 'keys.json')).mode & 0o777).toBe(0o600)
    expect(readSecrets(undefined, dataDir).open(sealed)).toBe('text')
  })

  test('that is missing or invalid stops the start with an error that omits its contents', () => {
    const dataDir = createTempFolder()
    expect(() => readSecrets(join(dataDir, 'none.json'), dataDir)).toThrow('找不到密钥文件')
    const { seal: _seal, ...lacking } = file
    const broken = [
      '{"seal": {"1": "c2VjcmV0"',
      JSON.stringify(lacking),
      JSON.stringify({ ...file, seal: {} }),
      JSON.stringify({ ...file, seal: { '1': 'c2hvcnQ=' } }),
      JSON.stringify({ ...file, seal: { '300': newKey() } }),
      JSON.stringify({ ...file, sign: 'c2VjcmV0' }),
      JSON.stringify({ ...file, extra: 1 }),
    ]
    for (const text of broken) {
      const path = join(dataDir, 'keys-broken.json')
      writeFileSync(path, text)
      expect(() => readSecrets(path, dataDir), text.slice(0, 30)).toThrow(/密钥文件 .* 不能用/)
      const content = errorMessageOf(() => readSecrets(path, dataDir))
      expect(content).not.toContain('c2VjcmV0')
      expect(content).not.toContain(file.find['1'])
    }
  })

  test('in the legacy format gives the same hashes and keys', () => {
    const dataDir = createTempFolder()
    const [data, lookup, pem] = [newKey(), newKey(), generateKeyPairSync('ed25519').privateKey.export({ type: 'pkcs8', format: 'pem' })]
    writeFileSync(join(dataDir, 'keys.json'), JSON.stringify({ data: { '1': data }, lookup, signing: pem, packages: 2 }))
    const secrets = readSecrets(undefined, dataDir)
    const hash = createHmac('sha256', Buffer.from(lookup, 'base64')).update('phone\u000019900001111').digest()
    expect(secrets.lookup('phone', '19900001111').equals(hash)).toBe(true)
    expect(secrets.signers[0]).toBe(createPublicKey(pem).export({ type: 'spki', format: 'pem' }))
    expect(secrets.certifiers.map(({ number }) => number)).toEqual([2, 1])
  })
})
