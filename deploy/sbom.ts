/** Writes the CycloneDX software bill of materials of the package and of the offline bundle, based on `npm sbom`. */
import { execSync } from 'node:child_process'
import { readFile, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import manifest from '../package.json' with { type: 'json' }
import type { CondaPackage } from './runtime.ts'

interface Component {
  /** `name@version` */
  'bom-ref': string
  name: string
  scope: string
  properties: { name: string; value: string }[]
  externalReferences: { type: string }[]
}

interface Sbom {
  metadata: { component: Component }
  components: Component[]
  dependencies: { ref: string; dependsOn: string[] }[]
}

const fileName = 'sbom.cdx.json'
/** Marks a library whose code or data is inside `dist/`. */
const embeddedProperty = { name: 'yigongli:embedded', value: 'true' }

const readJson = async <T>(path: string): Promise<T> => JSON.parse(await readFile(path, 'utf8')) as T

const runNpmSbom = (cwd: string, flags = ''): Sbom =>
  JSON.parse(
    execSync(`npm sbom --sbom-format=cyclonedx --sbom-type=application ${flags}`, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26 }),
  ) as Sbom

/** Drops download addresses, which name the build machine's registry, and references to components that are not listed. */
function serialize(sbom: Sbom, listed: readonly Component[]): string {
  const root = { ...sbom.metadata.component, name: manifest.name }
  const byRef = new Map(listed.map((component) => [component['bom-ref'], component]))
  byRef.delete(root['bom-ref'])
  const components = [...byRef.values()].map((component) => ({
    ...component,
    externalReferences: component.externalReferences.filter(({ type }) => type !== 'distribution'),
  }))
  const dependencies = sbom.dependencies
    .filter(({ ref }) => byRef.has(ref) || ref === root['bom-ref'])
    .map(({ ref, dependsOn }) => ({ ref, dependsOn: dependsOn.filter((other) => byRef.has(other)) }))
  return JSON.stringify({ ...sbom, metadata: { ...sbom.metadata, component: root }, components, dependencies }, null, 1)
}

/**
 * Lists the runtime dependencies in their locked versions, and the libraries inside `dist`.
 * @param pageFolders Vite's output folders, each with its list of bundled libraries
 * @param copied the names of the libraries that are copied into `dist`
 */
export async function writePackageSbom(
  projectRoot: string,
  dist: string,
  pageFolders: readonly string[],
  copied: readonly string[],
): Promise<void> {
  const sbom = runNpmSbom(projectRoot, '--package-lock-only --include=dev')
  const { packages } = await readJson<{ packages: Record<string, { name?: string; version: string; dev?: true }> }>(
    join(projectRoot, 'package-lock.json'),
  )
  const runtime = new Set(
    Object.entries(packages).flatMap(([path, { name, version, dev }]) =>
      dev === true || manifest.workspaces.includes(path) ? [] : [`${name ?? path.replace(/^.*node_modules\//, '')}@${version}`],
    ),
  )
  const bundled = await Promise.all(
    pageFolders.map((folder) => readJson<{ name: string; version: string }[]>(join(folder, '.vite/license.json'))),
  )
  const inPages = new Set(bundled.flat().map(({ name, version }) => `${name}@${version}`))
  const components = sbom.components.flatMap((component): Component[] => {
    if (inPages.has(component['bom-ref']) || copied.includes(component.name))
      return [{ ...component, scope: 'required', properties: [embeddedProperty] }]
    return runtime.has(component['bom-ref']) ? [{ ...component, properties: [] }] : []
  })
  await writeFile(join(dist, fileName), serialize(sbom, components))
}

function describeCondaPackage({ name, version, build, subdir, sha256, license }: CondaPackage): Component {
  const purl = `pkg:conda/${name}@${version}?build=${build}&channel=conda-forge&subdir=${subdir}`
  const details = {
    type: 'library',
    version,
    purl,
    hashes: [{ alg: 'SHA-256', content: sha256 }],
    licenses: license === undefined ? [] : [{ license: { name: license } }],
  }
  return { 'bom-ref': purl, name, scope: 'required', properties: [], externalReferences: [], ...details }
}

/** Replaces the locked versions with the packages that are really installed in the bundle's folder, from npm and from conda-forge. */
export async function writeBundleSbom(folder: string, runtime: readonly CondaPackage[]): Promise<void> {
  const path = join(folder, 'node_modules/yigongli/dist', fileName)
  const { metadata, components } = await readJson<Sbom>(path)
  // npm needs a project to start from.
  const project = join(folder, 'package.json')
  await writeFile(project, JSON.stringify({ name: 'yigongli-bundle', version: manifest.version, dependencies: { yigongli: '*' } }))
  const installed = runNpmSbom(folder, '--prefix=.')
  await rm(project)
  installed.metadata.component = metadata.component
  const embedded = components.filter(({ properties }) => properties.some(({ name }) => name === embeddedProperty.name))
  await writeFile(path, serialize(installed, [...installed.components, ...embedded, ...runtime.map(describeCondaPackage)]))
}
