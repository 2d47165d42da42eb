/** Runs the doctor on machines that lack something. */
import { execFile } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { delimiter, join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { findProgram, getSandboxState, newKeys, writeKeys } from '#platform'
import { tryFfmpeg } from './ffmpeg.ts'
import { tryLibreOffice } from './libreOffice.ts'
import { assertDataFolder } from './storage.ts'

let folder: string
let printed: string
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'doctor-'))
  printed = ''
  vi.spyOn(console, 'log').mockImplementation((line) => (printed += `${line}\n`))
})
afterEach(() => {
  vi.restoreAllMocks()
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true })
})

/** Runs the command without outside programs. @param faults by a part of a library's path: the code that runs instead of loading it */
function runDoctor(faults: Record<string, string>, settings = {}): Promise<string> {
  const checks = Object.entries(faults).map(([name, code]) => `if (path.includes('${name}')) ${code};`)
  const preload = join(folder, 'faults.cjs')
  writeFileSync(preload, `const load = process.dlopen; process.dlopen = (module, path) => { ${checks.join('')} return load(module, path) }`)
  const env = { ...settings, PATH: folder, DATA_DIR: folder, NODE_OPTIONS: `--require ${JSON.stringify(preload)}` }
  return new Promise((done) =>
    execFile(process.execPath, [join(import.meta.dirname, '../cli/doctor.ts')], { env }, (_error, output) => done(output)),
  )
}

function installProgram(name: string, script: string) {
  writeFileSync(join(folder, name), `#!/bin/sh\nPATH="${process.env['PATH']}"\n${script}\n`, { mode: 0o700 })
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env['PATH']}`)
}

test('a library that crashes or needs a newer glibc, and a missing program, are each named with the remedy', async () => {
  const report = await runDoctor({
    duckdb: `process.kill(process.pid, 'SIGILL')`,
    datachannel: `throw new Error("/lib64/libpthread.so.0: version \`GLIBC_2.30' not found")`,
  })
  expect(report).toContain('✓ sharp')
  expect(report).toMatch(/✗ DuckDB.*\n.*CPU 型号设为 host/)
  expect(report).toMatch(/! node-datachannel.*\n.*Janus.*\n.*--binaries conda-forge.*\n.*\n.*GLIBC_2\.30/)
  expect(report).toMatch(/! FFmpeg：音视频转码[^✓]*is not on PATH/)
  expect(report).toMatch(/! LibreOffice：Word[^✓]*Install libreoffice-writer/)
})

test('without the library that the platform needs to load, the doctor still says what to do', async () => {
  expect(await runDoctor({ argon2: `throw new Error('wrong ELF class')` })).toMatch(/^✗ argon2.*\n.*do not copy node_modules/)
})

test.skipIf(findProgram('ffmpeg') === undefined)(
  'an FFmpeg that can transcode but not broadcast is reported with its own message',
  async () => {
    installProgram('ffmpeg', `case "$*" in *pipe:0*) echo "No such filter: 'pad'" >&2; exit 1;; esac\nexec ffmpeg "$@"`)
    await tryFfmpeg()
    expect(printed).toMatch(/^✓ FFmpeg：音视频转码.*\n! FFmpeg：直播[^]*No such filter: 'pad'/)
  },
)

test.skipIf(findProgram('soffice') === undefined)('a LibreOffice without Chinese fonts and without Impress is reported', async () => {
  const fonts = join(folder, 'fonts.conf')
  writeFileSync(fonts, `<fontconfig><dir>/usr/share/fonts/truetype</dir><cachedir>${folder}</cachedir></fontconfig>`)
  const withoutImpress = 'case "$*" in *impress*) echo "Error: source file could not be loaded" >&2; exit 0;; esac'
  installProgram('soffice', `${withoutImpress}\nFONTCONFIG_FILE=${fonts} exec soffice "$@"`)
  // The sandbox would hide the font settings.
  installProgram('bwrap', 'exit 1')
  await tryLibreOffice()
  expect(printed).toMatch(/^✓ LibreOffice：Word.*\n! LibreOffice：中文字体[^]*! LibreOffice：幻灯片[^]*could not be loaded/)
})

test('the folder of uploads is written to, and nothing is left in it', async () => {
  writeFileSync(join(folder, 'files'), '')
  await expect(assertDataFolder(folder)).rejects.toThrow('uploads fail')
  rmSync(join(folder, 'files'))
  mkdirSync(join(folder, 'files'))
  await assertDataFolder(folder)
  expect(readdirSync(folder, { recursive: true })).toEqual(['files'])
})

test('every subfolder that cannot be written is named with what needs it', async () => {
  for (const name of ['transcoding', 'analytics']) writeFileSync(join(folder, name), '')
  await expect(assertDataFolder(folder)).rejects.toThrow(/transcoding fails[^]*the data centre is not updated/)
})

test('a LibreOffice that does not start is not blamed on the sandbox', async () => {
  const before = await getSandboxState()
  installProgram('soffice', 'echo "error while loading shared libraries: libXinerama.so.1" >&2; exit 127')
  await tryLibreOffice()
  expect(printed).toMatch(/is installed but fails[^]*libXinerama/)
  expect(await getSandboxState()).toBe(before)
})

test('a bubblewrap that AppArmor blocks is reported with its own message and the profile', async () => {
  writeFileSync(join(folder, 'true'), '#!/bin/sh\n', { mode: 0o700 })
  installProgram('bwrap', 'echo "bwrap: setting up uid map: Permission denied" >&2; exit 1')
  expect(await runDoctor({})).toMatch(/! .*sandbox[^✓!]*bwrap\.apparmor[^✓!]*bwrap: setting up uid map: Permission denied/)
})

test.runIf(process.platform === 'linux')('in production, the OpenSSL of the fallback PostgreSQL is named', async () => {
  writeKeys(join(folder, 'keys.json'), newKeys())
  const production = { NODE_ENV: 'production', KEY_FILE: join(folder, 'keys.json') }
  expect(await runDoctor({}, production)).toMatch(/! .*PostgreSQL[^✓!]*OpenSSL 1\.1\.1[^✓!]*DATABASE_URL/)
})

test.each([
  [{ HOST: '::1', TRUSTED_PROXIES: '127.0.0.1' }, /the proxy connects from ::1; add it to TRUSTED_PROXIES/],
  [{ HOST: '[::1]' }, /HOST: must be .* without brackets/],
  [{ NODE_ENV: 'production' }, /doctor-\w+ has none.*check DATA_DIR/],
])('the settings %j get their remedy', async (settings, remedy) => {
  expect(await runDoctor({}, settings)).toMatch(remedy)
})
