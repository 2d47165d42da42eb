/// <reference types="vite/client" />
/**
 * The pages of the intranet, in the order of their tabs: one line each. A file `words/zh/<part>.json` is the name space `<part>`, and is known by itself.
 */
import { FolderOpenOutlined, SwapOutlined, TeamOutlined } from '@ant-design/icons'
import { addArea, addPage, keepPages } from '../console/frame/added.ts'
import { addTranslations } from '../shared/i18n.ts'

const byName = (files: Record<string, object>) =>
  Object.fromEntries(Object.entries(files).map(([path, words]) => [path.replace(/^.*\/|\.json$/g, ''), words]))

addTranslations(
  byName(import.meta.glob<object>('./words/zh/*.json', { eager: true, import: 'default' })),
  byName(import.meta.glob<object>('./words/en/*.json', { eager: true, import: 'default' })),
)

keepPages(['today', 'organisation', 'members', 'rules', 'exchange', 'holidays'], ['safety', 'me'])

addArea('cadres', 'inner.cadres', FolderOpenOutlined)
addArea('appointments', 'inner.appointments', SwapOutlined)
addArea('servants', 'inner.servants', TeamOutlined)

// addPage('/address', area, needs, key of its name, async () => (await import('./part/Page.tsx')).Page)
addPage('/files', 'cadres', 'read:personnel', 'dossier.title', async () => (await import('./files/FilesPage.tsx')).FilesPage)
addPage('/looks', 'cadres', 'decide:personnel', 'inner.looks', async () => (await import('./rights/LooksPage.tsx')).LooksPage)
addPage('/servants', 'servants', 'read:personnel', 'servants.title', async () => (await import('./servants/ServantsPage.tsx')).ServantsPage)
addPage(
  '/decisions',
  'servants',
  'read:personnel',
  'servants.decisions',
  async () => (await import('./servants/DecisionsPage.tsx')).DecisionsPage,
)
addPage('/yearly', 'servants', 'read:personnel', 'servants.yearly', async () => (await import('./servants/YearlyPage.tsx')).YearlyPage)
addPage(
  '/headcount',
  'servants',
  'read:personnel',
  'servants.figures',
  async () => (await import('./servants/FiguresPage.tsx')).FiguresPage,
)
addPage(
  '/appointments',
  'appointments',
  'keep:personnel',
  'appointments.appointments',
  async () => (await import('./appointments/pages.tsx')).Appointments,
)
addPage(
  '/establishment',
  'appointments',
  'keep:personnel',
  'appointments.establishment',
  async () => (await import('./appointments/EstablishmentPage.tsx')).EstablishmentPage,
)
addPage('/travel', 'appointments', 'keep:personnel', 'appointments.travel', async () => (await import('./appointments/pages.tsx')).Journeys)
addPage(
  '/documents',
  'appointments',
  'keep:personnel',
  'appointments.documents',
  async () => (await import('./appointments/pages.tsx')).Documents,
)
addPage('/judging', 'talent', 'keep:personnel', 'judging.page', async () => (await import('./judging/JudgingPage.tsx')).JudgingPage)
addPage('/reviewing', 'talent', 'score:assessment', 'judging.mine', async () => (await import('./judging/ReviewingPage.tsx')).ReviewingPage)
