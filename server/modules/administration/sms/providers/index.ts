import { aliyun } from './aliyun.ts'
import { generic } from './generic.ts'
import { mas } from './mas.ts'
import type { Provider, Settings } from './provider.ts'
import { tencent } from './tencent.ts'

export const providers: Record<Settings['provider'], Provider> = { MAS: mas, ALIYUN: aliyun, TENCENT: tencent, GATEWAY: generic }
