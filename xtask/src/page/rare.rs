//! Moves functions that a first visit does not need out of the engine's main file, into
//! `engine_rare.wasm`.
//!
//! Transactions, rebalancing or the reading of snapshots are reached from the same step function as
//! a first put, so no part of the page can load them for itself. Here they are separated after
//! linking. The source only has to keep them from being inlined:
//!
//! ```text
//!   main file ──call──▶ stub ──table──▶ rare function ──import──▶ main file
//! ```
//!
//! On a first visit, the page fetches the file as soon as it has started. A stub that is called
//! earlier fetches it and waits: `loadRare` in `www/part.js`. So an outdated profile costs time, and
//! never changes what the page does. Other visits fetch both files at the same time: `www/start.js`.
//!
//! Functions that only rare ones call follow them.

use super::profile::Profile;
use anyhow::{Context, Result, bail};
use std::collections::{BTreeMap, BTreeSet, HashSet};
use walrus::ir::{UnaryOp, Value, Visitor, dfs_in_order};
use walrus::{
    ConstExpr, ElementItems, ElementKind, ExportItem, FunctionBuilder, FunctionId, FunctionKind,
    GlobalKind, ImportKind, ImportedFunction, Module, ModuleConfig, TableId, ValType, passes,
};

/// Name under which the rare functions import from the main file, as `www/part.js` has it.
const MAIN: &str = "main";

/// Both files of an engine.
pub struct Halves {
    pub main: Vec<u8>,
    pub rare: Vec<u8>,
    /// Names of the rare functions that the main file calls, each behind its place in the table. The
    /// page tells the place of one that it needs early.
    pub names: String,
}

/// Separates the functions that are rare in the profile. `loader` is the module from which the main
/// file imports `loadRare`.
pub fn separate(wasm: &[u8], profile: &Profile, loader: &str) -> Result<Halves> {
    let mut main = parse(wasm)?;
    let mut rare = parse(wasm)?;
    let table = main.tables.main_function_table()?.context("the engine has no function table")?;
    let mut slots = slots(&main, table)?;
    let Reached { kept, stubs } = reached(&main, &slots, profile);
    let table_end = &mut main.tables.get_mut(table).initial;
    for stub in &stubs {
        slots.entry(*stub).or_insert_with(|| {
            *table_end += 1;
            *table_end as i32 - 1
        });
    }
    let table_end = *table_end;
    main.tables.get_mut(table).maximum = Some(table_end);

    let stubs: BTreeMap<i32, FunctionId> = stubs.iter().map(|stub| (slots[stub], *stub)).collect();
    let kept = kept.iter().map(|id| id.index()).collect();
    keep_rare(&mut rare, &kept, &stubs)?;
    export_imported(&mut main, &rare);
    let name = |id: &FunctionId| main.funcs.get(*id).name.as_deref().unwrap_or_default();
    let names = stubs.iter().map(|(slot, id)| format!("{slot} {}\n", name(id))).collect();
    replace_by_stubs(&mut main, table, &stubs, loader);
    Ok(Halves { main: main.emit_wasm(), rare: rare.emit_wasm(), names })
}

fn parse(wasm: &[u8]) -> Result<Module> {
    ModuleConfig::new().generate_producers_section(false).parse(wasm)
}

/// Returns the place of each function in the table by which functions are called indirectly.
fn slots(module: &Module, table: TableId) -> Result<BTreeMap<FunctionId, i32>> {
    let mut slots = BTreeMap::new();
    for element in module.elements.iter() {
        let ElementKind::Active { table: of, offset: ConstExpr::Value(Value::I32(start)) } =
            element.kind
        else {
            bail!("a part of the function table has no constant place");
        };
        if of != table {
            continue;
        }
        let functions: Vec<_> = match &element.items {
            ElementItems::Functions(functions) => functions.iter().copied().map(Some).collect(),
            ElementItems::Expressions(_, items) => {
                let function = |item: &ConstExpr| match item {
                    ConstExpr::RefFunc(function) => Some(*function),
                    _ => None,
                };
                items.iter().map(function).collect()
            }
        };
        let places = (start..).zip(functions);
        slots.extend(places.filter_map(|(slot, function)| Some((function?, slot))));
    }
    Ok(slots)
}

struct Reached {
    /// The functions of the main file.
    kept: HashSet<FunctionId>,
    /// Rare functions that the main file calls or has in its table.
    stubs: BTreeSet<FunctionId>,
}

/// Follows all calls from outside, up to rare functions.
fn reached(module: &Module, slots: &BTreeMap<FunctionId, i32>, profile: &Profile) -> Reached {
    struct Calls<'a>(&'a mut Vec<FunctionId>);
    impl Visitor<'_> for Calls<'_> {
        fn visit_function_id(&mut self, function: &FunctionId) {
            self.0.push(*function);
        }
    }

    let exported = module.exports.iter().filter_map(|export| match export.item {
        ExportItem::Function(function) => Some(function),
        _ => None,
    });
    // JavaScript finds exported functions by their names, so they stay.
    let exported: HashSet<_> = exported.chain(module.start).collect();
    let mut next: Vec<_> = exported.iter().chain(slots.keys()).copied().collect();
    let (mut kept, mut stubs) = (HashSet::new(), BTreeSet::new());
    while let Some(id) = next.pop() {
        let function = module.funcs.get(id);
        let FunctionKind::Local(body) = &function.kind else {
            kept.insert(id);
            continue;
        };
        if !exported.contains(&id)
            && function.name.as_deref().is_some_and(|name| profile.is_rare(name))
        {
            stubs.insert(id);
        } else if kept.insert(id) {
            dfs_in_order(&mut Calls(&mut next), body, body.entry_block());
        }
    }
    Reached { kept, stubs }
}

/// Leaves only the rare functions. They import all else from the main file, and put themselves into
/// its table.
fn keep_rare(
    module: &mut Module,
    kept: &HashSet<usize>,
    stubs: &BTreeMap<i32, FunctionId>,
) -> Result<()> {
    let ids: Vec<_> = module.funcs.iter().map(|function| function.id()).collect();
    for id in ids.iter().copied() {
        let name = name_of(ImportKind::Function(id));
        let function = module.funcs.get_mut(id);
        if let FunctionKind::Import(imported) = &function.kind {
            let import = module.imports.get_mut(imported.import);
            (import.module, import.name) = (MAIN.to_owned(), name);
        } else if kept.contains(&id.index()) {
            let import = module.imports.add(MAIN, &name, id);
            function.kind = FunctionKind::Import(ImportedFunction { import, ty: function.ty() });
        }
    }
    for memory in module.memories.iter_mut() {
        let kind = ImportKind::Memory(memory.id());
        memory.import = Some(module.imports.add(MAIN, &name_of(kind.clone()), memory.id()));
        memory.data_segments.clear();
    }
    for table in module.tables.iter_mut() {
        let kind = ImportKind::Table(table.id());
        table.import = Some(module.imports.add(MAIN, &name_of(kind.clone()), table.id()));
        table.maximum = None;
        table.elem_segments.clear();
    }
    for id in module.globals.iter().map(|global| global.id()).collect::<Vec<_>>() {
        let import = module.imports.add(MAIN, &name_of(ImportKind::Global(id)), id);
        module.globals.get_mut(id).kind = GlobalKind::Import(import);
    }
    module.start = None;
    for id in module.exports.iter().map(|export| export.id()).collect::<Vec<_>>() {
        module.exports.delete(id);
    }
    for id in module.data.iter().map(|data| data.id()).collect::<Vec<_>>() {
        module.data.delete(id);
    }
    for id in module.elements.iter().map(|element| element.id()).collect::<Vec<_>>() {
        module.elements.delete(id);
    }
    let table = module.tables.main_function_table()?.context("the engine has no function table")?;
    let mut runs: Vec<(i32, Vec<FunctionId>)> = Vec::new();
    for (slot, function) in stubs {
        let function = ids[function.index()];
        match runs.last_mut() {
            Some((start, run)) if *start + run.len() as i32 == *slot => run.push(function),
            _ => runs.push((*slot, vec![function])),
        }
    }
    for (start, run) in runs {
        let offset = ConstExpr::Value(Value::I32(start));
        let kind = ElementKind::Active { table, offset };
        let element = module.elements.add(kind, ElementItems::Functions(run));
        module.tables.get_mut(table).elem_segments.insert(element);
    }
    passes::gc::run(module);
    Ok(())
}

/// Name of an item between the two files, as short as its number. Digits of functions are hexadecimal.
fn name_of(item: ImportKind) -> String {
    match item {
        ImportKind::Function(id) => format!("{:x}", id.index()),
        ImportKind::Table(id) => format!("t{}", id.index()),
        ImportKind::Memory(id) => format!("m{}", id.index()),
        ImportKind::Global(id) => format!("g{}", id.index()),
        ImportKind::Tag(id) => format!("x{}", id.index()),
    }
}

/// Exports from the main file what the rare functions import.
fn export_imported(main: &mut Module, rare: &Module) {
    let wanted: HashSet<_> = rare.imports.iter().map(|import| import.name.clone()).collect();
    let functions = main.funcs.iter().map(|it| (ImportKind::Function(it.id()), it.id().into()));
    let tables = main.tables.iter().map(|it| (ImportKind::Table(it.id()), it.id().into()));
    let memories = main.memories.iter().map(|it| (ImportKind::Memory(it.id()), it.id().into()));
    let globals = main.globals.iter().map(|it| (ImportKind::Global(it.id()), it.id().into()));
    let items: Vec<(ImportKind, ExportItem)> =
        functions.chain(tables).chain(memories).chain(globals).collect();
    for (kind, item) in items {
        let name = name_of(kind);
        if wanted.contains(&name) {
            main.exports.add(&name, item);
        }
    }
}

/// Replaces functions by stubs, which call them in the table after having made sure that they are
/// there.
fn replace_by_stubs(
    main: &mut Module,
    table: TableId,
    stubs: &BTreeMap<i32, FunctionId>,
    loader: &str,
) {
    let ty = main.types.add(&[ValType::I32], &[]);
    let (load, _) = main.add_import_func(loader, "loadRare", ty);
    let is_there =
        main.globals.add_local(ValType::I32, true, false, ConstExpr::Value(Value::I32(0)));
    // Takes a function's place in the table, and returns it.
    let mut found = FunctionBuilder::new(&mut main.types, &[ValType::I32], &[ValType::I32]);
    let slot = main.locals.add(ValType::I32);
    found.func_body().global_get(is_there).unop(UnaryOp::I32Eqz).if_else(
        None,
        |missing| {
            missing.local_get(slot).call(load).i32_const(1).global_set(is_there);
        },
        |_| {},
    );
    found.func_body().local_get(slot);
    let found = found.finish(vec![slot], &mut main.funcs);
    for (slot, id) in stubs {
        let ty = main.funcs.get(*id).ty();
        let (parameters, results) = main.types.params_results(ty);
        let (parameters, results) = (parameters.to_vec(), results.to_vec());
        let mut stub = FunctionBuilder::new(&mut main.types, &parameters, &results);
        let locals: Vec<_> = parameters.iter().map(|ty| main.locals.add(*ty)).collect();
        let mut body = stub.func_body();
        for local in &locals {
            body.local_get(*local);
        }
        body.i32_const(*slot).call(found).call_indirect(ty, table);
        main.funcs.get_mut(*id).kind = FunctionKind::Local(stub.local_func(locals));
    }
    passes::gc::run(main);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::page::profile;

    /// An engine with a table, whose exported function `run` calls one rare function, and has
    /// another one in its table. Both call `shared`.
    fn engine() -> Vec<u8> {
        let mut module = Module::default();
        let table = module.tables.add_local(false, 2, Some(2), walrus::RefType::FUNCREF);
        module.exports.add("table", table);
        let function = |module: &mut Module, name: &str, calls: &[FunctionId]| {
            let mut function = FunctionBuilder::new(&mut module.types, &[], &[]);
            function.name(name.to_owned());
            for callee in calls {
                function.func_body().call(*callee);
            }
            function.finish(Vec::new(), &mut module.funcs)
        };
        let shared = function(&mut module, "shared", &[]);
        let helper = function(&mut module, "helper", &[shared]);
        let called = function(&mut module, "called", &[helper]);
        let listed = function(&mut module, "listed", &[shared]);
        let run = function(&mut module, "run", &[shared, called]);
        module.exports.add("run", run);
        let offset = ConstExpr::Value(Value::I32(1));
        let kind = ElementKind::Active { table, offset };
        let element = module.elements.add(kind, ElementItems::Functions(vec![listed]));
        module.tables.get_mut(table).elem_segments.insert(element);
        module.emit_wasm()
    }

    fn names(module: &Module) -> BTreeSet<&str> {
        module
            .funcs
            .iter_local()
            .filter_map(|(id, _)| module.funcs.get(id).name.as_deref())
            .collect()
    }

    #[test]
    fn rare_functions_and_what_only_they_call_are_in_the_other_file() {
        let profile = Profile::parse(&profile::write("called\nlisted\n")).unwrap();
        let Halves { main, rare, names: stubs } =
            separate(&engine(), &profile, "./loader.js").unwrap();
        assert_eq!(stubs, "1 listed\n2 called\n");
        let (main, rare) = (parse(&main).unwrap(), parse(&rare).unwrap());
        assert_eq!(names(&rare), ["called", "helper", "listed"].into());
        // The rare functions of the main file are stubs.
        assert_eq!(names(&main), ["called", "listed", "run", "shared"].into());
        assert!(main.imports.find("./loader.js", "loadRare").is_some());
        let imported: Vec<_> = rare.imports.iter().map(|import| &import.name[..]).collect();
        assert!(imported.iter().all(|name| main.exports.iter().any(|export| export.name == *name)));
        // One was in the table already, the other has a new place behind it.
        let table = rare.tables.main_function_table().unwrap().unwrap();
        let places: Vec<_> = slots(&rare, table).unwrap().into_values().collect();
        assert_eq!(places.len(), 2);
        assert!(places.contains(&1) && places.contains(&2));
        assert_eq!(main.tables.iter().next().unwrap().initial, 3);
    }

    #[test]
    fn without_rare_functions_the_main_file_has_all() {
        let Halves { main, rare, .. } =
            separate(&engine(), &Profile::whole(), "./loader.js").unwrap();
        let names_of = |wasm: &[u8]| names(&parse(wasm).unwrap()).len();
        assert_eq!((names_of(&main), names_of(&rare)), (5, 0));
    }
}
