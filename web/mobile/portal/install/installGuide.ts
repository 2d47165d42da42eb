import { findHostApp } from '../../../shared/inAppBrowser.ts'

export type InstallGuide = 'wechat' | 'dingtalk' | 'safari' | 'iosOther' | 'chrome' | 'android' | 'desktop'

/** Chooses the instructions for a browser. @param touchPoints tells an iPad from the Mac that it claims to be */
export function chooseInstallGuide(userAgent: string, touchPoints: number): InstallGuide {
  const hostApp = findHostApp(userAgent)
  if (hostApp !== undefined) return hostApp === 'DINGTALK' ? 'dingtalk' : 'wechat'
  const isOtherBrand = /Browser|Quark|baidu|CriOS|FxiOS|Edg|Firefox|; wv/i.test(userAgent)
  if (/iPhone|iPad/.test(userAgent) || (userAgent.includes('Macintosh') && touchPoints > 1))
    return isOtherBrand || !userAgent.includes('Safari') ? 'iosOther' : 'safari'
  if (!/Android|Harmony/.test(userAgent)) return 'desktop'
  return isOtherBrand ? 'android' : 'chrome'
}
