/** Runs the supplied nginx settings from one folder, for tests and benchmarks. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { chmod, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'

export const nginxProgram = '/usr/sbin/nginx'
export const hasNginx = existsSync(nginxProgram)

interface NginxOptions {
  /** The supplied file. Default: the checkout's. */
  source?: string
  ports: { http: number; https: number; platform: number }
  /** Further replacements in the file. */
  changes?: Record<string, string>
}

/**
 * Writes the settings, with the changes that an operator would make, and a certificate for `localhost` (`fullchain.pem`).
 * @returns nginx's arguments
 */
export async function configureNginx(folder: string, { source, ports, changes }: NginxOptions): Promise<string[]> {
  const supplied = await readFile(source ?? new URL('linux/nginx.conf', import.meta.url), 'utf8')
  const replacements = Object.entries({
    ...changes,
    'yigongli.example': 'localhost',
    '127.0.0.1:8080': `127.0.0.1:${ports.platform}`,
    ' 80;': ` ${ports.http};`,
    ':80;': `:${ports.http};`,
    '443 ssl': `${ports.https} ssl`,
    '/var/www/yigongli': folder,
    '/etc/ssl/yigongli': folder,
    '/var/log/nginx': folder,
    '/run/': `${folder}/`,
  })
  await writeFile(
    join(folder, 'nginx.conf'),
    replacements.reduce((text, [from, to]) => text.replaceAll(from, to), supplied),
  )
  const temp = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'].map((kind) => `${kind}_temp_path ${folder}/${kind};`).join(' ')
  const http = `http { access_log off; sendfile on; ${temp} include nginx.conf; }`
  await writeFile(join(folder, 'main.conf'), `daemon off; pid ${folder}/nginx.pid; error_log stderr notice; events {} ${http}`)
  const certificate =
    'req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout privkey.pem -out fullchain.pem'
  execFileSync('openssl', certificate.split(' '), { cwd: folder, stdio: 'ignore' })
  return ['-e', 'stderr', '-c', join(folder, 'main.conf')]
}

/** Starts nginx on 127.0.0.1. @returns a stop function @throws Error with nginx's log if it does not start */
export async function startNginx(folder: string, options: NginxOptions): Promise<() => Promise<void>> {
  const loopbackOnly = {
    '  listen [::]:80;\n': '',
    '  listen [::]:443 ssl http2;\n': '',
    'listen 80': 'listen 127.0.0.1:80',
    'listen 443': 'listen 127.0.0.1:443',
  }
  // Its workers run as another user.
  await chmod(folder, 0o755)
  const args = await configureNginx(folder, { ...options, changes: { ...loopbackOnly, ...options.changes } })
  const nginx = spawn(nginxProgram, args, { stdio: ['ignore', 'ignore', 'pipe'] })
  const closed = once(nginx, 'close')
  let log = ''
  await new Promise<void>((resolve, reject) => {
    nginx.stderr.on('data', (text) => (log += String(text)).includes('start worker process') && resolve())
    closed.then(() => reject(new Error(log)), reject)
  })
  return async () => {
    nginx.kill()
    await closed
  }
}
