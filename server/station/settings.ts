/** Reads and validates the station node's settings from the environment. */
import { Id } from '#contract/schemas'

export interface Settings {
  /** The platform's URL. The node contacts no other server. */
  platform: URL
  /** The node's own URL, which clerks open. The node listens on its port. */
  own: URL
  /** Ids of the offices whose queues and parcels the node stores. Requests for other offices are proxied. */
  offices: string[]
  host: string
  /** The data folder. Its default differs from the demo's, which `npm run reset` deletes. */
  folder: string
}

const example = 'PLATFORM_URL=https://yigongli.example PUBLIC_URL=https://192.168.1.5:8443 OFFICE_ID=… npm start -- --station'

/** Parses a URL that has only a scheme, host and port. */
function parseOrigin(text = ''): URL | undefined {
  const url = URL.parse(text)
  return url !== null && url.href === `${url.origin}/` ? url : undefined
}

const isLocal = ({ hostname }: URL) => ['localhost', '127.0.0.1', '[::1]'].includes(hostname)

/** @throws Error listing each invalid variable and its expected format */
export function readSettings({ PLATFORM_URL, PUBLIC_URL, OFFICE_ID = '', HOST, DATA_DIR }: Record<string, string | undefined>): Settings {
  const [platform, own] = [parseOrigin(PLATFORM_URL), parseOrigin(PUBLIC_URL)]
  const offices = OFFICE_ID.split(',').map((id) => id.trim().toLowerCase())
  const errors = [
    !(platform?.protocol === 'https:' || (platform?.protocol === 'http:' && isLocal(platform))) &&
      'PLATFORM_URL: 请写平台的网址，以 https:// 开头，不带路径 / must be the address of the platform, beginning with https://, without a path',
    (own?.protocol !== 'https:' || own.hostname.startsWith('[') || own.origin === platform?.origin) &&
      'PUBLIC_URL: 请写同事访问这台电脑的网址：https://、固定的 IPv4 地址或名字、端口 / must be the URL of this computer for clerks: https://, its fixed IPv4 address or name, and a port',
    offices.some((id) => !Id.safeParse(id).success) &&
      'OFFICE_ID: 请写本站的编号，即公示屏网址的最后一段；几个单位合用，用逗号隔开 / must be the id of this station, the last part of its notice screen’s address; separate several ids with commas',
  ].filter((line) => line !== false)
  if (platform === undefined || own === undefined || errors.length > 0)
    throw new Error(`站点主机没有启动 / the station node was not started:\n  ${errors.join('\n  ')}\n例如 / for example: ${example}`)
  return { platform, own, offices, host: HOST || '0.0.0.0', folder: DATA_DIR || '.station' }
}
