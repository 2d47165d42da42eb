/** Controls on stored and transmitted data, and on the software that handles it. */
import type { SecurityControl } from '#contract/data/selfcheck'
import { runUrgentChecks } from '#modules/administration/status'
import { type Context, findSbom, getSandboxState, say, type Services } from '#platform'
import { citeBaseline, localRequirement, metIf } from './wording.ts'

export async function checkFiles(ctx: Context, { files }: Services): Promise<SecurityControl> {
  const { encrypted, plain } = await files.countByEncryption(ctx)
  return {
    key: 'fileEncryption',
    title: say('文件加密', 'File encryption'),
    source: citeBaseline('8.1.4.8'),
    state: metIf(plain === 0),
    finding: say(`已加密${encrypted}个，未加密或已损坏${plain}个。`, `Encrypted files: ${encrypted}. Not encrypted, or damaged: ${plain}.`),
    action: say(
      '损坏的文件见系统状态，请从备份恢复。升级的，待加密完成后清理含明文的旧备份。',
      'Restore the damaged files that the status page lists. After an upgrade, let the conversion finish, then retire older backups.',
    ),
  }
}

export async function checkBackup(ctx: Context, { dataDir }: Services): Promise<SecurityControl> {
  const backup = (await runUrgentChecks(ctx, dataDir)).find(({ key }) => key === 'backupAge')
  const hours = typeof backup?.value === 'number' ? Math.floor(backup.value / 3600) : null
  return {
    key: 'backup',
    title: say('每日备份', 'Daily backup'),
    source: citeBaseline('8.1.4.9'),
    state: hours === null ? 'MANUAL' : metIf(backup?.ok === true),
    finding:
      hours === null
        ? say('没有备份记录；平台无法读取其他工具的备份。', 'No backup is recorded. The platform cannot see those of other tools.')
        : say(`距上次备份${hours}小时。`, `Hours since the last backup: ${hours}.`),
    action: say('每天备份，密钥文件另行保管。', 'Back up daily, and keep the key file separately.'),
  }
}

/** Describes the process that answers. */
export async function checkDeployment({ demo, origin }: Services): Promise<SecurityControl[]> {
  const isHttps = origin().startsWith('https:')
  const isSandboxed = (await getSandboxState()) === 'active'
  const sbom = await findSbom()
  return [
    {
      key: 'demo',
      title: say('正式运行模式', 'Live mode'),
      source: citeBaseline('8.1.4.2'),
      state: metIf(!demo),
      finding: demo
        ? say('当前为演示模式，任何人都能登录。', 'This is a demo: any visitor can sign in.')
        : say('演示模式已关闭。', 'Demo mode is off.'),
      action: say('设置 NODE_ENV=production，不在演示环境录入真实数据。', 'Set NODE_ENV=production, and put no real data in a demo.'),
    },
    {
      key: 'tls',
      title: say('传输加密', 'Encryption in transit'),
      source: citeBaseline('8.1.4.8'),
      state: isHttps ? 'MANUAL' : 'NOT_MET',
      finding: isHttps
        ? say(
            '访问地址为 HTTPS；平台无法读取代理的证书和协议。',
            'The address uses HTTPS. The platform cannot read the proxy’s TLS settings.',
          )
        : say('访问地址不是 HTTPS。', 'The address does not use HTTPS.'),
      action: say(
        '配置 TLS 代理和 PUBLIC_URL，核查证书及数据库连接的加密。',
        'Set up a TLS proxy and PUBLIC_URL. Check the certificate and the database connection.',
      ),
    },
    {
      key: 'sandbox',
      title: say('文件解析隔离', 'Sandbox for uploads'),
      source: citeBaseline('8.1.4.4'),
      state: metIf(isSandboxed),
      finding: isSandboxed
        ? say('本机的 bubblewrap 可用。', 'bubblewrap works on this machine.')
        : say('本机的 bubblewrap 未安装或无法运行。', 'bubblewrap is missing or cannot run on this machine.'),
      action: say(
        '在每台服务器安装 bubblewrap，及时更新 FFmpeg 和 LibreOffice。',
        'Install bubblewrap on every server, and keep FFmpeg and LibreOffice updated.',
      ),
    },
    {
      key: 'sbom',
      title: say('软件物料清单', 'Software bill of materials'),
      source: localRequirement,
      state: metIf(sbom !== undefined),
      finding:
        sbom === undefined
          ? say('未找到清单，源码目录不含此文件。', 'None was found; a source checkout has none.')
          : say(`清单列出${sbom.components}个组件。`, `It lists ${sbom.components} components.`),
      action: say(
        '使用发行包安装，定期对照清单排查漏洞。',
        'Install from the package, and check its components for known vulnerabilities.',
      ),
    },
  ]
}

/** Gives a control only for the fallback PostgreSQL, because the libraries of another one cannot be read. */
export async function checkDatabaseBuild({ demo, hasOutdatedDatabase }: Services): Promise<SecurityControl[]> {
  if (demo || (await hasOutdatedDatabase?.()) !== true) return []
  return [
    {
      key: 'databaseBuild',
      title: say('数据库组件', 'Database components'),
      source: citeBaseline('8.1.4.4'),
      state: 'NOT_MET',
      finding: say(
        '内置的备用 PostgreSQL 带有 OpenSSL 1.1.1，该版本已于2023年9月停止维护。',
        'The fallback PostgreSQL carries OpenSSL 1.1.1, whose support ended in September 2023.',
      ),
      action: say(
        '安装 PostgreSQL 18 后重启平台，或改用以 conda-forge 制作的离线包。',
        'Install PostgreSQL 18 and restart the platform, or use an offline bundle built with conda-forge.',
      ),
    },
  ]
}
