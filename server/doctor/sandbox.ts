/** Tries bubblewrap, and shows its own error message. */
import { findProgram, findSandboxFailure } from '#platform'
import { tryFeature } from './report.ts'

const label = 'FFmpeg 和 LibreOffice 沙箱 / sandbox for FFmpeg and LibreOffice: bubblewrap'
const advice =
  'bubblewrap 已安装但无法使用，FFmpeg 或 LibreOffice 未在沙箱中运行。\n' +
  'bubblewrap is installed but fails, so FFmpeg or LibreOffice has no sandbox. See docs/operations/media.md.'
const appArmorAdvice =
  '可能被 AppArmor 拦截（Ubuntu 24.04 默认如此），请加载随附的 bwrap.apparmor 后重启平台。\n' +
  'AppArmor may block it, as Ubuntu 24.04 does by default. Load the supplied bwrap.apparmor, and restart the platform.'
/** Under AppArmor's restriction, bubblewrap gets its namespace but no rights in it. */
const appArmorSymptoms = /uid map: Permission denied|RTM_NEWADDR: Operation not permitted/

export async function trySandbox(): Promise<void> {
  if (findProgram('bwrap') === undefined)
    return console.log(
      '  FFmpeg 和 LibreOffice 未在沙箱中运行，请安装 bubblewrap（仅限 Linux） / FFmpeg and LibreOffice have no sandbox; install bubblewrap (Linux only)',
    )
  const failure = await findSandboxFailure()
  await tryFeature(label, appArmorSymptoms.test(failure ?? '') ? `${advice}\n${appArmorAdvice}` : advice, async () => {
    if (failure !== undefined) throw new Error('bubblewrap fails', { cause: failure })
  })
}
