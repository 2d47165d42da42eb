/**
 * `npm run package:read FILE [FINGERPRINT]`: verifies an exchange package. With either zone's keys (KEY_FILE, DATA_DIR) it also prints the
 * contents.
 */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { mostBytes } from '#contract/core/exchange'
import { describeFile } from '#modules/core/exchange'
import { keyFileOf, readConfig, readSecrets } from '#platform'

try {
  const [path, fingerprint] = process.argv.slice(2)
  if (path === undefined) throw new Error('用法 / usage: npm run package:read FILE [FINGERPRINT]')
  if (!existsSync(path)) throw new Error(`找不到文件，请核对路径 / no such file, check the path: ${path}`)
  const { keyFile, dataDir } = readConfig(process.env)
  const keys = keyFileOf(keyFile, dataDir)
  const file = statSync(path).size > mostBytes ? Buffer.alloc(0) : readFileSync(path)
  const { isSound, lines } = await describeFile(file, existsSync(keys) ? readSecrets(keys, dataDir) : undefined, fingerprint)
  console.log(lines.join('\n'))
  process.exitCode = isSound ? 0 : 1
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 2
}
