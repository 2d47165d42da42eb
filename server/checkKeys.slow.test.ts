import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdtemp, readdir, rename, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { expect, inject, onTestFinished, test } from 'vitest'
import { createKeyFile, readConfig } from '#platform'
import { openYigongli } from './open.ts'
import { databaseUrl, runStatement, createDatabase } from './test/harness/database.ts'

test('keys and first share one key file, and a key file of another installation is refused', { timeout: 240_000 }, async () => {
  const name = `keys_${randomBytes(6).toString('hex')}`
  await createDatabase(inject('adminUrl'), name, inject('template'))
  const folder = await mkdtemp(join(tmpdir(), 'yigongli-keys-'))
  onTestFinished(async () => {
    await runStatement(inject('adminUrl'), `drop database ${name} with (force)`)
    await rm(folder, { recursive: true })
  })
  const env = { NODE_ENV: 'production', DATA_DIR: folder, DATABASE_URL: databaseUrl(inject('adminUrl'), name), LOG_LEVEL: 'error' }
  const run = (script: string, ...args: string[]) =>
    promisify(execFile)(process.execPath, [join(import.meta.dirname, 'cli', script), ...args], { env })

  await run('keys.ts')
  const { stdout } = await run(
    'first.ts',
    '--organisation=中共琼海市委员会',
    '--short=琼海市委',
    '--area=469002000000',
    '--name=刘志',
    '--phone=19900000102',
  )
  expect(stdout).toContain('npm run password -- 19900000102')
  const rescue = (phone: string) => run('first.ts', '--name=王芳', `--phone=${phone}`, '--role=ORG_DEPARTMENT')
  await expect(rescue('19900000102')).rejects.toThrow('不能兼任')
  expect((await rescue('19900000103')).stdout).toContain('王芳已任组织部管理员')
  expect((await run('first.ts', '--name=李错号', '--phone=19900000103', '--role=ORG_DEPARTMENT')).stdout).toMatch(/王芳已任.*不是李错号/s)
  expect((await run('password.ts', '19900000103')).stdout).toContain('王芳的登录密码')
  expect((await readdir(folder)).filter((file) => file.includes('keys'))).toEqual(['production-keys.json'])

  const [keyFile, backup] = [join(folder, 'production-keys.json'), join(folder, 'backup.json')]
  await rename(keyFile, backup)
  createKeyFile(keyFile)
  await expect(run('setup.ts')).rejects.toThrow('does not belong to this database')
  await expect(openYigongli(readConfig(env), env.DATABASE_URL)).rejects.toThrow('does not belong to this database')
  await (await openYigongli(readConfig({ ...env, KEY_FILE: backup }), env.DATABASE_URL)).close()
})
