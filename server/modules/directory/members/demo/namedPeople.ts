/** Demo people with fixed names and phone numbers, because demo scenarios and end-to-end tests use them. */
import type { Gender, DemoProfile } from './profile.ts'

/**
 * Shorthand that fits one person on a line.
 * @param ethnicity a GB/T 3304 code
 * @param education a GB/T 4658 code
 */
const person = (
  name: string,
  gender: Gender,
  ethnicity: string,
  bornOn: string,
  work: string,
  education: string,
  joinedOn: string,
  phone: string,
): DemoProfile => ({ name, gender, ethnicity, bornOn, work, education, joinedOn, phone })

export const borderVillageName = '隔界村党支部'

/** 隔界村: eleven full members; the first three are its committee, the fourth goes on border patrol. */
export const borderVillage: readonly DemoProfile[] = [
  person('李阿普', '1', '16', '1979-08-12', '村民小组长', '61', '2004-06-30', '19900000001'),
  person('白云芬', '2', '16', '1988-03-05', '村医', '41', '2012-07-01', '19900000002'),
  person('陶正学', '1', '06', '1983-11-20', '护林员', '71', '2009-06-28', '19900000003'),
  person('盘文亮', '1', '13', '1992-05-17', '护边员', '61', '2016-06-30', '19900000004'),
  person('刀玉香', '2', '18', '1990-09-09', '橡胶种植', '61', '2015-12-20', '19900000005'),
  person('罗家旺', '1', '34', '1986-01-23', '护边员', '71', '2013-06-30', '19900000006'),
  person('马三妹', '2', '06', '1975-04-02', '务农', '71', '2001-07-01', '19900000007'),
  person('陈万福', '1', '01', '1956-10-30', '退役军人', '71', '1978-11-05', '19900000008'),
  person('熊开文', '1', '06', '1968-02-14', '养殖户', '71', '1996-06-30', '19900000009'),
  person('邓金妹', '2', '13', '1995-07-07', '茶叶种植', '31', '2019-06-30', '19900000010'),
  person('普志华', '1', '07', '1971-12-01', '务农', '61', '1999-07-01', '19900000011'),
]

/** Leaders of the branches in the other scenarios, in seat order. They sign in as secretary and recorder. */
export const branchLeaders: Readonly<Record<string, readonly DemoProfile[]>> = {
  头寨村第一党支部: [person('陈国安', '1', '01', '1974-03-11', '村委会主任', '61', '2000-06-30', '19900000022')],
  彝人古镇物业党支部: [person('鲁永康', '1', '07', '1980-05-14', '物业经理', '31', '2006-06-30', '19900000082')],
  楚雄公路分局党支部: [person('何志坚', '1', '01', '1977-09-03', '公路养护', '31', '2002-07-01', '19900000083')],
  昭通驻昆流动党员党支部: [
    person('邓丽娟', '2', '01', '1985-10-02', '建筑公司职工', '31', '2010-07-01', '19900000025'),
    person('赵文', '1', '01', '1991-04-26', '建筑公司职工', '41', '2014-06-30', '19900000026'),
  ],
}

/** Two members of a village in Zhaotong: one has worked in Kunming for ten years, the other is about to go. Their membership stays with the village. */
export const floatingMembers: { branch: string; members: DemoProfile[] } = {
  branch: '头寨村第一党支部',
  members: [
    {
      ...person('张绍明', '1', '01', '1987-06-18', '建筑', '61', '2011-07-01', '19900000021'),
      mobility: 'FLOW_OUT',
      flowDestination: '昆明市西山区',
    },
    person('龙正华', '1', '01', '1994-03-09', '水电安装', '41', '2018-07-01', '19900000027'),
  ],
}
