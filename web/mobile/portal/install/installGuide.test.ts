import { expect, test } from 'vitest'
import { chooseInstallGuide } from './installGuide.ts'

const iphone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_4 like Mac OS X) AppleWebKit/605.1.15'
const android = 'Mozilla/5.0 (Linux; Android 12) AppleWebKit/537.36 Chrome/114.0.0.0 Mobile Safari/537.36'
const mac = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) Version/17.4 Safari/605.1.15'

test.each([
  ['wechat', `${iphone} MicroMessenger/8.0.47`, 5],
  ['wechat', `${android} wxwork/4.1 MicroMessenger/7.0.1`, 5],
  ['dingtalk', `${android} AliApp(DingTalk/7.5)`, 5],
  ['safari', `${iphone} Version/17.4 Safari/604.1`, 5],
  ['safari', mac, 5],
  ['iosOther', `${iphone} MQQBrowser/14.9 Safari/604.1`, 5],
  ['chrome', android, 5],
  ['android', `${android} HuaweiBrowser/14.0`, 5],
  ['desktop', mac, 0],
])('shows the %s guide for %s', (guide, userAgent, touchPoints) => {
  expect(chooseInstallGuide(userAgent, touchPoints)).toBe(guide)
})
