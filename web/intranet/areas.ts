/** The work areas that the intranet adds to the console's side menu. */
import { FolderOpenOutlined, SwapOutlined, TeamOutlined } from '@ant-design/icons'
import { type Area, areas as consoleAreas } from '../console/ui/areas.ts'

export const areas = {
  ...consoleAreas,
  cadres: { title: { zh: '干部', en: 'Cadres' }, order: 82, icon: FolderOpenOutlined },
  appointments: { title: { zh: '任免', en: 'Appointing' }, order: 84, icon: SwapOutlined },
  servants: { title: { zh: '公务员', en: 'Civil service' }, order: 86, icon: TeamOutlined },
} satisfies Record<string, Area>
