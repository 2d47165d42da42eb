/** The columns of the kind `staff`, and the checks of a row that need no database. */
import type { RowProblem } from '#contract/administration/imports'
import type { ImportFormat } from '../definition.ts'
import { compact, isBlank, normalizeName, parseMobile, rowError, rowWarning } from '../spreadsheet/cells.ts'
import { areaField } from './agenciesFormat.ts'

export interface StaffRow {
  agency: string
  area: string
  name: string
  phone: string
  role: 'AGENCY_HEAD' | 'CASE_OFFICER'
}

const roleLabels = { AGENCY_HEAD: '负责人', CASE_OFFICER: '办事员' }
/** A head decides cases, so only titles that clearly lead the whole agency count; 办公室主任 does not. */
const headTitle = /^(机构|单位|部门|主要|分管)?负责人$|^(常务)?副?(局长|厅长|(中心)?主任|站长|所长|理事长|[县区市州镇乡]长)$/
const officerTitle = /^(|办事员|经办人员?|工作人员|窗口(工作)?人员|代办员|受理员|派单员|值班员|科员)$/

export const staffFormat: ImportFormat<StaffRow> = {
  fields: [
    {
      key: 'agency',
      heading: { zh: '机构名称', en: 'Agency' },
      synonyms: ['机构', '所在机构', '单位', '单位名称', '所在单位', '工作单位', '部门', '部门名称', '站点名称'],
      required: true,
    },
    areaField,
    { key: 'name', heading: { zh: '姓名', en: 'Name' }, synonyms: ['人员姓名', '工作人员', '工作人员姓名'], required: true },
    {
      key: 'phone',
      heading: { zh: '手机号', en: 'Mobile number' },
      synonyms: ['手机号码', '手机', '联系电话', '联系方式', '电话', '移动电话'],
      hint: { zh: '用于本人登录', en: 'Used to sign in' },
      required: true,
      sensitive: true,
    },
    {
      key: 'role',
      heading: { zh: '岗位', en: 'Post' },
      synonyms: ['职务', '角色', '人员类型', '岗位名称'],
      hint: { zh: '负责人可以审批；不填时为办事员', en: 'A head decides cases; empty means case officer' },
      options: Object.values(roleLabels),
    },
  ],
  parse({ cells }) {
    const [agency = '', area = '', title = ''] = [cells.agency, cells.area, cells.role].map((text = '') =>
      isBlank(text) ? '' : compact(text),
    )
    const name = normalizeName(cells.name ?? '')
    const phone = parseMobile(cells.phone ?? '')
    const role = headTitle.test(title) ? 'AGENCY_HEAD' : 'CASE_OFFICER'
    const problems: RowProblem[] = []
    if (agency === '' || agency.length > 100)
      problems.push(rowError('agency', '请填写机构名称，不超过100个字。', 'Enter the agency, in at most 100 characters.'))
    if (area.length > 100) problems.push(rowError('area', '所在地区不能超过100个字。', 'The area is longer than 100 characters.'))
    if (isBlank(name) || name.length > 60)
      problems.push(rowError('name', '请填写姓名，不超过60个字。', 'Enter a name of at most 60 characters.'))
    if (phone === undefined) problems.push(rowError('phone', '请填写本人的11位手机号。', 'Enter the person’s 11-digit mobile number.'))
    const value: StaffRow | undefined = phone === undefined || problems.length > 0 ? undefined : { agency, area, name, phone, role }
    if (role === 'CASE_OFFICER' && !officerTitle.test(title))
      problems.push(
        rowWarning(
          'role',
          `“${title}”按办事员导入。如需审批权限，请改为“负责人”。`,
          `“${title}” is imported as a case officer. Enter 负责人 for a head.`,
        ),
      )
    return { value, display: { agency, area, name, phone: phone ?? cells.phone ?? '', role: roleLabels[role] }, problems }
  },
  keyOf: ({ agency, area, phone, role }) => [agency, area, phone, role].join(' '),
}
