import java.io.File;
import org.apache.avro.Schema;
import org.apache.avro.compiler.specific.SpecificCompiler;
import org.apache.avro.generic.GenericData;

/** Generates the classes of an Avro schema with stringType=String. The arguments are the schema and the output folder. */
public class GenerateClasses {
  public static void main(String[] args) throws Exception {
    var compiler = new SpecificCompiler(new Schema.Parser().parse(args[0]));
    compiler.setStringType(GenericData.StringType.String);
    compiler.compileToDestination(null, new File(args[1]));
  }
}
