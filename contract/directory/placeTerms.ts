/** The words in the names of places, and their English. */

/** The ethnic groups that autonomous areas are named after, as alternatives of a regular expression. */
export const ethnicGroupPattern = [
  '蒙古|回|藏|苗|彝|壮|布依|满|侗|瑶|白|哈尼|傣|傈僳|佤|拉祜|水|纳西|景颇|阿昌|普米|怒|德昂|独龙|基诺|布朗',
  '土家|朝鲜|黎|畲|羌|土|仡佬|仫佬|毛南|撒拉|东乡|保安|裕固|哈萨克|柯尔克孜|塔吉克|锡伯|达斡尔|鄂温克|各',
].join('|')

type Terms = Readonly<Record<string, string>>

/** The endings of areas' names, from the province down to the village. */
export const areaKinds: Terms = {
  省: 'Province',
  自治区: 'Autonomous Region',
  市: 'City',
  州: 'Prefecture',
  地区: 'Area',
  盟: 'League',
  县: 'County',
  区: 'District',
  新区: 'New Area',
  旗: 'Banner',
  群岛: 'Islands',
  镇: 'Town',
  乡: 'Township',
  街道: 'Subdistrict',
  苏木: 'Sum',
  农场: 'Farm',
  林场: 'Forest Farm',
  牧场: 'Ranch',
  管理区: 'Management Area',
  开发区: 'Development Zone',
  经济开发区: 'Development Zone',
  经济技术开发区: 'Development Zone',
  高新技术产业开发区: 'High-tech Zone',
  工业园区: 'Industrial Park',
  产业园区: 'Industrial Park',
  村: 'Village',
  社区: 'Community',
  嘎查: 'Village',
  生活区: 'Residential Area',
}

/** The standard offices of an area. */
export const officeKinds: Terms = {
  人民政府: 'Government',
  便民服务中心: 'Service Centre',
  便民服务站: 'Service Station',
  残疾人联合会: 'Disabled Persons’ Federation',
  卫生健康委员会: 'Health Commission',
  委组织部: 'Organisation Department',
  纪委监委: 'Discipline Inspection Commission',
  纪委监委信访室: 'Discipline Inspection Office',
}

export const departmentRanks: Terms = { 厅: 'Department', 局: 'Bureau', 分局: 'Office' }

/** What a department is responsible for. */
export const departmentKinds: Terms = {
  政务服务管理: 'Government Services',
  民政: 'Civil Affairs',
  人力资源和社会保障: 'Human Resources and Social Security',
  人社: 'Human Resources',
  医疗保障: 'Health Insurance',
  卫生健康: 'Health',
  教育: 'Education',
  教育体育: 'Education and Sports',
  住房和城乡建设: 'Housing and Construction',
  住建: 'Housing and Construction',
  农业农村: 'Agriculture',
  自然资源: 'Natural Resources',
  公安: 'Public Security',
  司法: 'Justice',
  退役军人事务: 'Veterans Affairs',
  市场监督管理: 'Market Regulation',
  财政: 'Finance',
  应急管理: 'Emergency Management',
  城市管理: 'Urban Management',
  城市管理执法监督: 'Urban Management',
  交通运输: 'Transport',
  公路: 'Highway',
  水务: 'Water',
  水利: 'Water Resources',
  生态环境: 'Environment',
}

export const partyKinds: Terms = {
  委: 'Committee',
  党委: 'Committee',
  党工委: 'Working Committee',
  党总支: 'General Branch',
  党支部: 'Branch',
}

/** Characters that place names usually read differently from ordinary text. */
export const characterReadings: Terms = { 都: 'du', 什: 'shi', 长: 'chang', 乐: 'le', 勒: 'le', 曾: 'zeng', 陂: 'bei', 地: 'di', 的: 'di' }

/** Yunnan's counties and cities that share their prefecture's name. Their short form keeps its kind, so that the two differ. */
export const prefectureNamesakes: ReadonlySet<string> = new Set(['楚雄市', '红河县', '文山市', '大理市'])

/** Provinces, prefectures and counties with a reading of their own, or with an established spelling that is not pinyin. */
export const placeSpellings: Terms = {
  陕西: 'Shaanxi',
  内蒙古: 'Inner Mongolia',
  哈尔滨: 'Harbin',
  齐齐哈尔: 'Qiqihar',
  呼和浩特: 'Hohhot',
  鄂尔多斯: 'Ordos',
  乌鲁木齐: 'Urumqi',
  吐鲁番: 'Turpan',
  拉萨: 'Lhasa',
  香格里拉: 'Shangri-La',
  乐亭: 'Laoting',
  乐清: 'Yueqing',
  六合: 'Luhe',
  单县: 'Shanxian',
  歙县: 'Shexian',
  浚县: 'Xunxian',
  蔚县: 'Yuxian',
  召陵: 'Shaoling',
  吴堡: 'Wubu',
  红寺堡: 'Hongsibu',
  宕昌: 'Tanchang',
  尉犁: 'Yuli',
  繁峙: 'Fanshi',
  泌阳: 'Biyang',
  洪洞: 'Hongtong',
  涡阳: 'Guoyang',
  牟定: 'Mouding',
  珲春: 'Hunchun',
  称多: 'Chenduo',
  筠连: 'Junlian',
  蚌山: 'Bengshan',
  闵行: 'Minhang',
  调兵山: 'Diaobingshan',
  长子: 'Zhangzi',
  黄陂: 'Huangpi',
}
