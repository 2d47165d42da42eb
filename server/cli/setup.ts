/** `npm run setup`: creates the key file, prepares the database and prints the one-time link to the wizard. Safe to run again. */
import { transact } from '#platform'
import { createSetupToken, linkValidHours } from '#modules/administration/setup'
import { type Installation, withInstallation } from './install.ts'

async function printNextStep({ config, pool, hasNewKeys }: Installation): Promise<void> {
  console.log(`✓ ${hasNewKeys ? '已生成密钥文件 / key file created' : '沿用密钥文件 / key file kept'}: ${config.keyFile}`)
  console.log('  请单独备份；丢失后加密数据无法恢复。 / Back it up separately: encrypted data cannot be recovered without it.')
  console.log('✓ 数据库已就绪 / the database is ready\n')
  if (config.zone === 'intranet')
    return console.log('内网请接着运行 npm run first，见 docs/operations/zones.md / on the intranet, go on with npm run first')
  const token = await transact(pool, createSetupToken)
  const origin = config.publicUrl ?? `http://localhost:${config.port}`
  if (token === undefined)
    return console.log(
      `平台已完成初始化。请运行 npm start，然后登录 / Already set up. Run npm start and sign in at\n\n  ${origin}/console/setup\n`,
    )
  console.log(`请运行 npm start，然后在浏览器中打开下面的链接（${linkValidHours} 小时内有效，只能使用一次，请勿转发）。`)
  console.log(`Run npm start, then open this link (valid for ${linkValidHours} hours and one use; do not share it).\n`)
  // Browsers do not send the fragment, so the token stays out of proxy logs.
  console.log(`  ${origin}/console/setup#token=${token}\n`)
}

try {
  await withInstallation(printNextStep)
} catch (error) {
  console.error((error as Error).message)
  process.exitCode = 1
}
