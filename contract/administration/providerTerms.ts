/** What sms.ts and integrations.ts share. It is a file of its own, so that the sign-in page does not load the SMS settings. */
import { z } from 'zod'
import { vocabulary } from '../vocabulary.ts'

/** Chat apps that deliver notifications, in the order in which they are tried. */
export const chatChannels = vocabulary({
  WECOM: { zh: '企业微信', en: 'WeCom' },
  DINGTALK: { zh: '钉钉', en: 'DingTalk' },
  WECHAT: { zh: '微信', en: 'WeChat' },
})

export const AsciiToken = z
  .string()
  .trim()
  .regex(/^[!-~]{0,128}$/, '只能填写字母、数字和英文符号，最多 128 位 / letters, digits and ASCII symbols only, at most 128')
