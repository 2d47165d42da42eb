/** Writes the offline bundle's folder `licenses`: the texts of the GPL and LGPL, and where the sources of the parts under them are. */
import { existsSync } from 'node:fs'
import { cp, mkdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { NpmPackage } from './lockedPackages.ts'
import type { CondaPackage } from './runtime.ts'

interface Part {
  name: string
  version: string
  license: string
  sources: string[]
}

/** Debian's name of each text, and GCC's, under which RPM systems have it. */
const licenseTexts = { 'GPL-2': 'COPYING', 'GPL-3': 'COPYING3', 'LGPL-2.1': 'COPYING.LIB', 'LGPL-3': 'COPYING3.LIB' }

/** The LGPL libraries that are linked into sharp's build of libvips. */
const libvipsSources: Record<string, string> = {
  fribidi: 'https://github.com/fribidi/fribidi',
  glib: 'https://download.gnome.org/sources/glib/',
  libexif: 'https://github.com/libexif/libexif',
  libheif: 'https://github.com/strukturag/libheif',
  librsvg: 'https://download.gnome.org/sources/librsvg/',
  libvips: 'https://github.com/libvips/libvips',
  pango: 'https://download.gnome.org/sources/pango/',
  'proxy-libintl': 'https://github.com/frida/proxy-libintl',
}

const introduction = `# GPL 和 LGPL 组件的源代码 / Sources of the GPL and LGPL parts

以下组件按各自的许可证分发。许可证全文在本目录和 ../runtime/licenses，conda-forge 的构建脚本和补丁在 recipes。
These parts keep their own licences. The texts are in this folder and in ../runtime/licenses; conda-forge's build scripts and patches are in recipes.

| 组件 / Part | 版本 / Version | 许可证 / Licence | 源代码 / Source |
| --- | --- | --- | --- |
`

/** With a choice of licences (`MIT OR GPL-3.0`), the other one applies. */
const isCopyleft = ({ license = '' }: { license?: string }): boolean => license.split(' OR ').every((choice) => choice.includes('GPL'))

async function describeCondaPackage(
  target: string,
  { name, version, license = '', extracted_package_dir: cached }: CondaPackage,
): Promise<Part> {
  const recipe = join(cached, 'info/recipe')
  await cp(recipe, join(target, 'recipes', name), { recursive: true })
  const rendered = await readFile(join(recipe, existsSync(join(recipe, 'meta.yaml')) ? 'meta.yaml' : 'rendered_recipe.yaml'), 'utf8')
  const archives = rendered.match(/\bhttps?:\/\/\S+\.(tar\.\w+|tgz)$/gm) ?? []
  // conda-forge's glibc is repacked from AlmaLinux's binary packages.
  const sourceRpms = [...rendered.matchAll(/(https:\S+)\/\w+\/os\/(Packages\/glibc-\d\S+)\.\w+\.rpm$/gm)].map(
    ([, repository, file]) => `${repository}/Source/${file}.src.rpm`,
  )
  return { name, version, license, sources: [...new Set([...archives, ...sourceRpms])] }
}

async function describeNpmPackage(folder: string, { name, version, license = '', path }: NpmPackage): Promise<Part[]> {
  const read = (file: string): Promise<string> => readFile(join(folder, path, file), 'utf8')
  const { repository } = JSON.parse(await read('package.json')) as { repository?: string | { url: string } }
  const address = typeof repository === 'object' ? repository.url : repository
  const part = { name, version, license, sources: address === undefined ? [] : [address.replace(/^git\+/, '')] }
  if (!name.startsWith('@img/sharp-libvips-')) return [part]
  const versions = JSON.parse(await read('versions.json')) as Record<string, string>
  const linked = [...(await read('README.md')).matchAll(/^\| (\S+) +\| LGPL/gm)].map(([, library = '']) => ({
    name: `${library} (${name})`,
    version: versions[library.replace(/^lib/, '')] ?? '',
    license,
    sources: library in libvipsSources ? [libvipsSources[library] ?? ''] : [],
  }))
  return [part, ...linked]
}

async function copyLicenseTexts(target: string): Promise<void> {
  for (const [name, gccName] of Object.entries(licenseTexts)) {
    const text = [`/usr/share/common-licenses/${name}`, `/usr/share/licenses/libgcc/${gccName}`].find((path) => existsSync(path))
    if (text !== undefined) await cp(text, join(target, `${name}.txt`), { dereference: true })
    else
      console.error(
        `! 本机没有 ${name} 全文，分发前请补入 / this machine lacks the text; add licenses/${name}.txt before you pass the bundle on`,
      )
  }
}

/** @param folder the bundle's folder @throws Error if the source of a part is unknown */
export async function writeCopyleftNotices(
  folder: string,
  packages: readonly NpmPackage[],
  runtime: readonly CondaPackage[],
): Promise<void> {
  const target = join(folder, 'licenses')
  await mkdir(target)
  await copyLicenseTexts(target)
  const parts = await Promise.all([
    ...runtime.filter(isCopyleft).map((each) => describeCondaPackage(target, each)),
    ...packages.filter(isCopyleft).map((each) => describeNpmPackage(folder, each)),
  ])
  const rows = parts.flat().map(({ name, version, license, sources }) => {
    if (sources.length === 0) throw new Error(`${name} 的源代码地址未知 / has no known source address; add it in deploy/copyleft.ts`)
    return `| ${name} | ${version} | ${license} | ${sources.join(' ')} |\n`
  })
  await writeFile(join(target, 'SOURCES.md'), introduction + rows.join(''))
}
