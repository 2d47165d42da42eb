/** Offline pages: the outbox, conflicts, and packages of offline commands that a person carries to a place with a network. */
import { type Feature, page } from '../../ui/feature.ts'

const carryChunk = () => import('../../pages/carry.ts')
const meChunk = () => import('../../pages/me.ts')

export const sync: Feature = {
  translations: () => import('./translations.ts'),
  pages: [
    page('/carry', async () => (await carryChunk()).ExportPackagePage),
    page('/carry/others', async () => (await carryChunk()).RelayPackagesPage),
    page('/sync', async () => (await meChunk()).Outbox),
    page('/conflicts/:organisationId', async () => (await meChunk()).Conflicts),
  ],
  menu: [
    { section: 'account', order: 60, href: '/sync', title: { zh: '离线数据', en: 'Offline data' } },
    { section: 'account', order: 70, href: '/carry', title: { zh: '离线数据导出', en: 'Export offline data' } },
    { section: 'account', order: 80, href: '/carry/others', title: { zh: '代传离线数据', en: 'Relay offline data' } },
  ],
}
