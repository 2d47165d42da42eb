/** Inspects and verifies a package file without a server or a database. */
import { zones } from '#contract/core/exchange'
import type { Secrets } from '#platform'
import { decryptPayload, fingerprintOf, parseEnvelope } from './envelope.ts'
import { mayLeaveZone } from './protocol.ts'

const errorMessages = {
  NOT_A_PACKAGE: '该文件不是交换包，请选择 .yglx 文件 / not a package: specify a .yglx file',
  DAMAGED: '已损坏或不完整，请重新下载、刻盘 / damaged or incomplete: have it downloaded and written again',
  FORGED: '签名后被篡改，请保留介质并报告安全管理员 / altered after it was signed: keep the disc and tell the security administrator',
  UNKNOWN_SENDER:
    '校验码不一致，请核对；输入无误的请报告安全管理员 / the fingerprint does not match: check it, then tell the security administrator',
  NOT_RELEASED: '含有禁止导出内网的内容，请报告安全管理员 / contains data that may not leave the intranet: tell the security administrator',
}

const failure = (code: keyof typeof errorMessages, before: string[] = []) => ({ isSound: false, lines: [...before, errorMessages[code]] })

/**
 * Describes a package file as lines for the terminal.
 * @param secrets the keys of either zone; without them only the manifest is shown
 * @param fingerprint of the expected sender; a valid signature alone proves nothing, because an attacker can sign with their own keys
 */
export async function describeFile(file: Buffer, secrets?: Secrets, fingerprint?: string): Promise<{ isSound: boolean; lines: string[] }> {
  const envelope = parseEnvelope(file)
  if (typeof envelope === 'string') return failure(envelope)
  if (!envelope.isSigned) return failure('FORGED')
  const { from, number, stamp } = envelope.manifest
  const lines = [
    `${number === 0 ? '回执 / receipt' : `第 ${number} 号包 / package ${number}`} · ${new Date(stamp).toJSON()}`,
    `来自${zones.words[from.zone].zh} / from the ${from.zone}`,
    `文件完整，签名方校验码 / intact, signed by ${fingerprintOf(from)}`,
  ]
  if (fingerprint !== undefined && fingerprint.toUpperCase() !== fingerprintOf(from)) return failure('UNKNOWN_SENDER', lines)
  lines.push(
    fingerprint === undefined ? '请核对校验码是否与发送方一致 / genuine only if that is the fingerprint of its zone' : '验证通过 / genuine',
  )
  const payload = secrets && (await decryptPayload(envelope, secrets))
  if (payload === undefined) return { isSound: true, lines: [...lines, '无可用的解密密钥（KEY_FILE） / no available key can decrypt it'] }
  // Print as JSON, so that the content cannot inject terminal control sequences.
  const all = [...lines, ...payload.items.map(({ stream, key, value }) => JSON.stringify([stream, key, value]))]
  return payload.items.every((item) => mayLeaveZone(from.zone, item)) ? { isSound: true, lines: all } : failure('NOT_RELEASED', all)
}
